package io.tidemark.core.lease;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TimeWindow;

/**
 * The latest holder of a pooled worker number.
 *
 * @param window the timestamps that the holder may have used
 * @param token the fencing token, larger than that of every previous holder
 */
public record PoolNumberRecord(String holder, TimeWindow window, long token) {

  /** Where these records are stored. */
  public static final TableId<PoolNumberKey, PoolNumberRecord> TABLE =
      new TableId<>("pool_numbers", 33, FeatureLevel.LEASES, 1_000_000);
}
