package io.tidemark.core.register;

import io.tidemark.core.value.PeriodLabel;

/**
 * A place in the register of a namespace. It has no meaning outside a {@link Register#scan} with
 * the same filters.
 *
 * @param value not negative
 */
public record Position(PeriodLabel label, long value) {

  /** The place before all documents. */
  public static final Position START = new Position(PeriodLabel.NONE, 0);

  /** The place after all documents. */
  public static final Position END = new Position(new PeriodLabel("~"), Long.MAX_VALUE);

  /** Returns the place right after this one. */
  public Position next() {
    return new Position(label, value + 1);
  }
}
