package io.tidemark.access;

/** Matches namespace names: either one exact name, or a prefix followed by {@code *}. */
public record NamePattern(String text) implements Comparable<NamePattern> {

  /** Matches every name. */
  public static final NamePattern ANY = new NamePattern("*");

  private static final String GRAMMAR =
      "(?:[a-z0-9][a-z0-9._-]{0,62})?\\*|[a-z0-9][a-z0-9._-]{0,62}";

  /**
   * @throws IllegalArgumentException if the text is not {@linkplain #isValid valid}
   */
  public NamePattern {
    if (!isValid(text)) {
      throw new IllegalArgumentException("'%s' is not a valid name pattern".formatted(text));
    }
  }

  /** Returns whether the text is a name, a prefix followed by {@code *}, or just {@code *}. */
  public static boolean isValid(String text) {
    return text.matches(GRAMMAR);
  }

  public boolean matches(String name) {
    return isOpen() ? name.startsWith(beginning()) : text.equals(name);
  }

  /** Returns whether this pattern matches every name that the other one matches. */
  public boolean covers(NamePattern other) {
    return isOpen() ? other.beginning().startsWith(beginning()) : equals(other);
  }

  /** Returns whether it is a prefix, rather than one name. */
  public boolean isOpen() {
    return text.endsWith("*");
  }

  private String beginning() {
    return isOpen() ? text.substring(0, text.length() - 1) : text;
  }

  @Override
  public int compareTo(NamePattern other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
