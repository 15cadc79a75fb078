package io.tidemark.http.api.access;

import java.time.Instant;

/**
 * A short-lived credential.
 *
 * @param token a JWT, presented like an API key
 * @param expiresAt when the token expires
 */
public record Token(String token, Instant expiresAt) {

  /** Omits the token, which is a secret. */
  @Override
  public String toString() {
    return "Token[until %s]".formatted(expiresAt);
  }
}
