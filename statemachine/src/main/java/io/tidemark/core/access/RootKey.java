package io.tidemark.core.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.SecretHash;

/**
 * A root key that is not stored yet. It is not confidential, because it holds only a hash.
 *
 * @param secret the hash of the secret
 */
public record RootKey(AccessKeyId id, SecretHash secret) {

  private static final char SEPARATOR = ':';

  /**
   * Parses the output of {@link #text}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static RootKey parse(String text) {
    int separator = text.indexOf(SEPARATOR);
    if (separator < 0) {
      throw new IllegalArgumentException("'%s' is not the hash of a root key".formatted(text));
    }
    return new RootKey(
        new AccessKeyId(text.substring(0, separator)),
        new SecretHash(text.substring(separator + 1)));
  }

  /** Returns the form used in files and on command lines. */
  public String text() {
    return id.value() + SEPARATOR + secret.hex();
  }
}
