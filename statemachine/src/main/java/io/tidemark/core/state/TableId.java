package io.tidemark.core.state;

/**
 * Names one table of the replicated state and types its rows. Every replica decides by it, so that
 * of a released table nothing may change.
 *
 * @param name in the live store and in messages
 * @param tag stands before each of the table's rows in a snapshot; never used again
 * @param featureLevel from which on the table may have rows. Below it an older version may have to
 *     read the state, and would refuse a table that it doesn't know
 * @param rowsMax the budget of rows that is the table's own; {@link #SHARED} if its rows count
 *     towards {@link ClusterRecord#rowsMax}
 * @param <K> key
 * @param <V> immutable record
 */
@SuppressWarnings("UnusedTypeParameter") // They type what is read and written through the id.
public record TableId<K extends Comparable<? super K>, V>(
    String name, int tag, int featureLevel, long rowsMax) {

  /** No budget of its own. */
  public static final long SHARED = 0;

  /** Tags are single bytes, and 0 ends a snapshot. */
  public static final int TAG_MAX = Byte.MAX_VALUE;

  /**
   * @throws IllegalArgumentException if no snapshot can hold the tag, or the budget is negative
   */
  public TableId {
    if (tag < 1 || tag > TAG_MAX || rowsMax < 0) {
      throw new IllegalArgumentException(
          "table %s can't have tag %d and %d rows".formatted(name, tag, rowsMax));
    }
  }

  /** A table that every version knows, and whose rows share the cluster's limit. */
  public TableId(String name, int tag) {
    this(name, tag, 1, SHARED);
  }

  /** Whether the table's rows count towards a budget of its own. */
  public boolean hasBudget() {
    return rowsMax != SHARED;
  }

  /** From how many rows on none are added for people any more, if the budget is its own. */
  public long rowsForPeopleMax() {
    return rowsMax / 5 * 4;
  }

  @Override
  public String toString() {
    return name;
  }
}
