package io.tidemark.node.service;

import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Exchanges API keys for short-lived JWTs, and publishes the keys that verify them. */
public interface Tokens {

  /** The maximum lifetime of a token. */
  Duration LIFE_MAX = Duration.ofHours(24);

  /**
   * Creates a token with the permissions of the presented key. Can block until the request
   * deadline, so call it from a virtual thread.
   *
   * @param life the requested lifetime, at most {@link #LIFE_MAX}; the token never outlives the key
   */
  Result<Token> create(Credential credential, Duration life);

  /** Returns the public signing keys as JWKs, from this node's local state. */
  List<String> publicKeys();

  /**
   * A token.
   *
   * @param text a JWT
   */
  record Token(String text, Instant end, TenantId tenant) {

    /** Omits the token. */
    @Override
    public String toString() {
      return "Token[until %s]".formatted(end);
    }
  }
}
