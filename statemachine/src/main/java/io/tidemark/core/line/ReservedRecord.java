package io.tidemark.core.line;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;

/**
 * The values that one caller got from a line within a minute. They become a single event when the
 * minute has passed, so that busy lines don't flood the audit log.
 *
 * @param first the first value
 * @param last the last value
 * @param count how many values; other callers may have some of those in between
 * @param series the series that the line belongs to; may be empty
 */
public record ReservedRecord(
    NamespaceName namespace, long first, long last, long count, String series) {

  /** The first and last value of IDs that are not from a sequence. */
  public static final long NO_VALUE = -1;

  /** Where these records are stored. */
  public static final TableId<ReservedKey, ReservedRecord> TABLE =
      new TableId<>("reserved", 42, FeatureLevel.EVENTS, 10_000_000);
}
