package io.tidemark.node.service;

import io.tidemark.core.TenantId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Makes tokens, and says how anybody can verify them. */
public interface Tokens {

  /** The longest that a token counts. */
  Duration LIFE_MAX = Duration.ofHours(24);

  /**
   * Makes a token that counts as the key that is shown. Blocks, up to the node's deadline: call it
   * from a virtual thread.
   *
   * @param life how long it shall count, at most {@link #LIFE_MAX}; it ends with the key at the
   *     latest
   */
  Answer<Token> create(Credential shown, Duration life);

  /** The public keys by which tokens are signed, as JWKs, from this node's memory. */
  List<String> publicKeys();

  /**
   * A token.
   *
   * @param text a JWT
   */
  record Token(String text, Instant end, TenantId tenant) {

    /** Without the token. */
    @Override
    public String toString() {
      return "Token[until %s]".formatted(end);
    }
  }
}
