package io.tidemark.core.value;

import java.util.function.IntPredicate;

/**
 * The grammar of all names: {@code [a-z0-9][a-z0-9._-]{0,62}}. A name is safe as a path segment and
 * as part of a key.
 */
public final class Names {

  static final int LENGTH_MAX = 63;

  private Names() {}

  static boolean isName(String text) {
    if (text.isEmpty() || text.length() > LENGTH_MAX || !isAlphanumeric(text.charAt(0))) {
      return false;
    }
    return hasOnly(text, c -> isAlphanumeric(c) || c == '.' || c == '_' || c == '-');
  }

  public static void require(String what, String text) {
    if (!isName(text)) {
      throw new IllegalArgumentException(
          "%s name '%s' must have 1 to 63 characters of a-z, 0-9, '.', '_' and '-', the first a letter or a digit"
              .formatted(what, text));
    }
  }

  /** Returns whether all characters match. This runs on every read of a stored key. */
  public static boolean hasOnly(String text, IntPredicate sort) {
    for (int i = 0; i < text.length(); i++) {
      if (!sort.test(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  public static boolean isAlphanumeric(int c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
  }
}
