package io.tidemark.core.lease;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TimeWindow;

/**
 * Whose a worker number is.
 *
 * @param window of times that its latest holder may have stamped
 * @param token larger than that of every holder before
 */
public record PoolNumberRecord(String holder, TimeWindow window, long token) {

  /** Where these records are stored. */
  public static final TableId<PoolNumberKey, PoolNumberRecord> TABLE =
      new TableId<>("pool_numbers", 33, FeatureLevel.ACCESS, 1_000_000);
}
