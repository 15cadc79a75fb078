package io.tidemark.core.line;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;

/**
 * What somebody got of a line within a minute. It is told as one event when the minute is over:
 * busy lines would drown all others otherwise.
 *
 * @param first the first value
 * @param last the last one
 * @param count how many; others may have had what lies between them
 */
public record ReservedRecord(NamespaceName namespace, long first, long last, long count) {

  /** Where these records are stored. */
  public static final TableId<ReservedKey, ReservedRecord> TABLE =
      new TableId<>("reserved", 42, FeatureLevel.ACCESS, 10_000_000);
}
