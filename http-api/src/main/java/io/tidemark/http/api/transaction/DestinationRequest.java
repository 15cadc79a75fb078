package io.tidemark.http.api.transaction;

import io.tidemark.core.compensation.CallAddress;
import io.tidemark.core.compensation.WebhookSecret;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import jakarta.validation.constraints.NotNull;
import org.jspecify.annotations.Nullable;

/**
 * The request that allows a destination.
 *
 * @param url allows this URL and all paths below it
 * @param secret the signing secret, {@code whsec_...}; if omitted, the existing one is kept or one
 *     is generated
 */
public record DestinationRequest(
    @NotNull(message = CompensationRequest.NOT_A_URL) String url, @Nullable String secret)
    implements Validated {

  @Override
  public void validate(FieldErrors errors) {
    if (CallAddress.parse(url).isEmpty()) {
      errors.addError("url", CompensationRequest.NOT_A_URL);
    } else if (url.indexOf('?') >= 0) {
      errors.addError(
          "url", "must not have a query; a destination allows every URL below its path");
    }
    if (secret != null && !WebhookSecret.isSecret(secret)) {
      errors.addError(
          "secret",
          "must be whsec_ and %d to %d bytes in Base64; omit it to have one generated"
              .formatted(WebhookSecret.BYTES_MIN, WebhookSecret.BYTES_MAX));
    }
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "DestinationRequest[" + url + "]";
  }
}
