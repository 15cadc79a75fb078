package io.tidemark.http.api.transaction;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.http.json.FieldErrors;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * The request that adds a webhook to an open transaction.
 *
 * @param url the URL to call
 * @param body any JSON value, sent without whitespace; a string is sent verbatim
 * @param attempt from the response that opened the transaction; required once it has been reopened.
 *     A stale value is rejected with 409
 */
public record AddCompensationRequest(
    @NotNull(message = CompensationRequest.NOT_A_URL) String url,
    @Nullable Object body,
    @Nullable String attempt)
    implements AttemptRequest {

  @Override
  public void validate(FieldErrors errors) {
    new CompensationRequest(url, body).validate(errors);
    AttemptRequest.super.validate(errors);
  }

  /** Returns the webhook. */
  public Compensation toCompensation() {
    return new CompensationRequest(url, body).toCompensation();
  }
}
