package io.tidemark.core.lease;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;

/**
 * A pool of worker numbers for generators outside the cluster.
 *
 * @param bits the width of a number
 * @param used how many numbers were ever leased
 */
public record PoolRecord(int bits, int used) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, PoolRecord> TABLE =
      new TableId<>("pools", 32, FeatureLevel.LEASES, 10_000);

  /** The maximum width of a number. It is small because a claim scans the whole pool. */
  public static final int BITS_MAX = 12;
}
