package io.tidemark.core.lease;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.WorkerRange;
import org.jspecify.annotations.Nullable;

/**
 * A pool of worker numbers for generators outside the cluster.
 *
 * @param bits the width of a number
 * @param used how many numbers were ever leased
 * @param workers the range for claims that name none; null for all numbers
 */
public record PoolRecord(int bits, int used, @Nullable WorkerRange workers) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, PoolRecord> TABLE =
      new TableId<>("pools", 32, FeatureLevel.LEASES, 10_000);

  /** The maximum width of a number. It is small because a claim scans the whole pool. */
  public static final int BITS_MAX = 12;

  /** Returns the range of a claim: its own, or else that of the pool, if there is one. */
  public static @Nullable WorkerRange rangeOf(
      @Nullable PoolRecord pool, @Nullable WorkerRange requested) {
    return requested == null && pool != null ? pool.workers : requested;
  }
}
