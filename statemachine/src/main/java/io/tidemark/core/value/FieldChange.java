package io.tidemark.core.value;

import org.jspecify.annotations.Nullable;

/**
 * A field that a command has changed. If it has neither value, they are confidential.
 *
 * @param field its name in the API
 * @param from null if it was not set
 * @param to null if it is no longer set
 */
public record FieldChange(String field, @Nullable String from, @Nullable String to) {

  /** Describes the change on one line, whatever the values contain. */
  @Override
  public String toString() {
    return from == null && to == null
        ? field
        : "%s from %s to %s".formatted(field, printed(from), printed(to));
  }

  private static String printed(@Nullable String value) {
    return value == null ? "none" : value.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
  }
}
