package io.tidemark.http.api.transaction;

import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A webhook that undoes a step.
 *
 * @param url the URL to call
 * @param body any JSON value, sent without whitespace; a string is sent verbatim
 */
public record CompensationRequest(@NotNull(message = NOT_A_URL) String url, @Nullable Object body)
    implements Validated {

  static final String NOT_A_URL =
      "must be http:// or https:// with a host and a path, such as https://shop.example.com/undo,"
          + " up to "
          + CallAddress.LENGTH_MAX
          + " characters, without user info or a fragment, and without %25 or .. segments in the"
          + " path";

  @Override
  public void validate(FieldErrors errors) {
    if (CallAddress.parse(url).isEmpty()) {
      errors.addError("url", NOT_A_URL);
    }
    if (toCompensation().body().getBytes(StandardCharsets.UTF_8).length
        > Compensation.BODY_BYTES_MAX) {
      errors.addError(
          "body",
          "has more than %d bytes; send what the receiver needs to find the rest"
              .formatted(Compensation.BODY_BYTES_MAX));
    }
  }

  /** Returns the webhook, whose body defaults to an empty object. */
  public Compensation toCompensation() {
    return new Compensation(url, body == null ? "{}" : body.toString());
  }
}
