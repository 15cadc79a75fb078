package io.tidemark.http.api.access;

import io.tidemark.http.json.DurationString;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import io.tidemark.node.access.TokenService;
import io.tidemark.node.service.request.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The request that exchanges an API key for a token.
 *
 * @param expiresIn the token's lifetime, such as 10m
 */
public record TokenRequest(@DurationString @Nullable String expiresIn) implements Validated {

  private static final Duration LIFETIME_DEFAULT = Duration.ofMinutes(10);

  @Override
  public void validate(FieldErrors errors) {
    // The shortest duration that can be written is 1s.
    if (lifetime().compareTo(TokenService.LIFE_MAX) > 0) {
      errors.addError(
          "expires_in", "must be from 1s to %dh".formatted(TokenService.LIFE_MAX.toHours()));
    }
  }

  /** Returns the lifetime, with the default filled in. */
  public Duration lifetime() {
    return DurationText.duration(expiresIn).orElse(LIFETIME_DEFAULT);
  }
}
