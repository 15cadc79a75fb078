package io.tidemark.core.value;

import org.jspecify.annotations.Nullable;

/**
 * A validation error in one field of a request.
 *
 * @param field the field's JSON name, such as {@code step}
 * @param detail what is wrong and what would be valid
 * @param code set by the checks of an import that run on the serving node. It is not encoded, so
 *     the outcome of a command never has one
 */
public record FieldFault(String field, String detail, @Nullable RowCode code) {

  /** What a client can do about a row of an import. */
  public enum RowCode {
    /** The sequence never prints this ID, so leaving the row out can't repeat a number. */
    FOREIGN_ID,
    /** An update would accept the row. */
    NEEDS_UPDATE,
    /** The row differs from the recorded document in a way that an overwrite can correct. */
    NEEDS_OVERWRITE,
    /** The row must be corrected. If it were left out, its number might be issued again. */
    INVALID_ROW
  }

  public FieldFault(String field, String detail) {
    this(field, detail, null);
  }
}
