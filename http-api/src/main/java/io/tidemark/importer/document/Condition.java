package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import org.jspecify.annotations.Nullable;

/**
 * A test of a row's cell, which ignores case.
 *
 * @param value matches any beginning if it ends with {@code *}; null if only the column is named,
 *     whose cells {@link CancellationMarks} then reads
 */
record Condition(String heading, @Nullable String value, boolean isNegated) {

  static Condition isMarked(String heading) {
    return new Condition(heading, null, false);
  }

  static Condition parse(String text) {
    int equals = text.indexOf('=');
    if (equals <= 0) {
      throw new IllegalArgumentException("must be COLUMN=VALUE or COLUMN!=VALUE");
    }
    boolean isNegated = text.charAt(equals - 1) == '!';
    return new Condition(
        text.substring(0, isNegated ? equals - 1 : equals),
        Cells.folded(text.substring(equals + 1)),
        isNegated);
  }

  boolean holdsFor(String cell) {
    if (value == null) {
      return false;
    }
    String text = Cells.folded(cell);
    boolean matches =
        (value.length() > 1 && value.endsWith("*"))
            ? text.regionMatches(0, value, 0, value.length() - 1)
            : text.equals(value);
    return matches != isNegated;
  }

  @Override
  public String toString() {
    return value == null ? heading : heading + (isNegated ? "!=" : "=") + value;
  }
}
