package io.tidemark.core.line;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.IncarnationNumber;

/**
 * A reserved range.
 *
 * @param end exclusive
 * @param reservedMillis the replicated time of the reservation
 * @param sealedEnd the exclusive end of the issued values, or {@link #OPEN} until the holder
 *     reports it
 */
public record RangeRecord(
    long end, IncarnationNumber incarnation, long reservedMillis, long sealedEnd) {

  /** Where these records are stored. */
  public static final TableId<RangeKey, RangeRecord> TABLE = new TableId<>("ranges", 3);

  /** The holder has not reported where it stopped. */
  public static final long OPEN = -1;
}
