package io.tidemark.access;

/**
 * Identifies an API key or a signing key. It is not secret, and appears in listings and logs.
 *
 * @param value {@value #LENGTH} characters of {@code a-z} and {@code 0-9}
 */
public record AccessKeyId(String value) implements Comparable<AccessKeyId> {

  /** The length in characters. */
  public static final int LENGTH = 16;

  /**
   * @throws IllegalArgumentException if the text is not {@linkplain #isValid valid}
   */
  public AccessKeyId {
    if (!isValid(value)) {
      throw new IllegalArgumentException(
          "'%s' is not a key id, which has %d characters of a-z and 0-9".formatted(value, LENGTH));
    }
  }

  /** Returns whether the text is a valid key id. */
  public static boolean isValid(String text) {
    return text.length() == LENGTH
        && text.chars().allMatch(c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'));
  }

  @Override
  public int compareTo(AccessKeyId other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value;
  }
}
