package io.tidemark.client;

import java.util.Objects;

/**
 * Checks the text that callers put into requests. A node takes a missing value for one that was
 * never given, so a request that lost its ref, key or name would get a new number on each retry.
 *
 * <p>Only text for which empty means absent needs {@link #notEmpty}. A node refuses other empty
 * text, and callers expect that as a {@link TidemarkException}.
 */
final class Arguments {

  private Arguments() {}

  static String notNull(String name, String value) {
    return Objects.requireNonNull(value, () -> name + " must not be null");
  }

  static String notEmpty(String name, String value) {
    if (notNull(name, value).isEmpty()) {
      throw new IllegalArgumentException(name + " must not be empty");
    }
    return value;
  }
}
