package io.tidemark.core.access;

import io.tidemark.access.KeyId;
import io.tidemark.access.SecretHash;

/**
 * What is known of a root key before the state has it. No secret: nobody can find the key by it.
 *
 * @param secret by which its owner will be known
 */
public record RootKey(KeyId id, SecretHash secret) {

  private static final char SEPARATOR = ':';

  /**
   * Reads what {@link #text} wrote.
   *
   * @throws IllegalArgumentException for anything else
   */
  public static RootKey parse(String text) {
    int separator = text.indexOf(SEPARATOR);
    if (separator < 0) {
      throw new IllegalArgumentException("'%s' is not the hash of a root key".formatted(text));
    }
    return new RootKey(
        new KeyId(text.substring(0, separator)), new SecretHash(text.substring(separator + 1)));
  }

  /** For files and command lines. */
  public String text() {
    return id.value() + SEPARATOR + secret.hex();
  }
}
