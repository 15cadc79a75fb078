package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * Identifies a table of the replicated state and the types of its rows. Replicas base decisions on
 * these fields, so they must never change after a release.
 *
 * @param name used in the live store and in messages
 * @param tag precedes each of the table's rows in a snapshot; never reused
 * @param featureLevel the lowest level at which the table may have rows. Below it, an older version
 *     may have to read the state, and would reject an unknown table
 * @param rowsMax the table's own row limit; {@link #SHARED} if its rows count toward {@link
 *     ClusterRecord#rowsMax}
 * @param formerRowsMax the row limit below {@link FeatureLevel#MANY_TENANTS}
 * @param <K> key
 * @param <V> immutable record
 */
@SuppressWarnings("UnusedTypeParameter") // They type the reads and writes that use this id.
public record TableId<K extends Comparable<? super K>, V>(
    String name, int tag, int featureLevel, long rowsMax, long formerRowsMax) {

  /** The table shares the cluster's row limit. */
  public static final long SHARED = 0;

  /** Tags are single bytes, and 0 ends a snapshot. */
  public static final int TAG_MAX = Byte.MAX_VALUE;

  /**
   * @throws IllegalArgumentException if the tag is out of range or the row limit is negative
   */
  public TableId {
    if (tag < 1 || tag > TAG_MAX || rowsMax < 0) {
      throw new IllegalArgumentException(
          "table %s can't have tag %d and %d rows".formatted(name, tag, rowsMax));
    }
  }

  /** A table with the same row limit at every level. */
  public TableId(String name, int tag, int featureLevel, long rowsMax) {
    this(name, tag, featureLevel, rowsMax, rowsMax);
  }

  /** A table that every version knows, and whose rows share the cluster's limit. */
  public TableId(String name, int tag) {
    this(name, tag, 1, SHARED);
  }

  /** Returns whether the table has its own row limit. */
  public boolean hasBudget() {
    return rowsMax != SHARED;
  }

  /** Returns the size at which users can no longer add rows: 80 % of the table's own limit. */
  public long userRowsMax() {
    return userRowsMax(FeatureLevel.LATEST);
  }

  /** Returns that size in a cluster at this feature level. */
  public long userRowsMax(int level) {
    return (level < FeatureLevel.MANY_TENANTS ? formerRowsMax : rowsMax) / 5 * 4;
  }

  @Override
  public String toString() {
    return name;
  }
}
