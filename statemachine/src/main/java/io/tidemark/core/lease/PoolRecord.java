package io.tidemark.core.lease;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;

/**
 * Worker numbers for generators outside the cluster.
 *
 * @param bits of a number
 * @param used how many numbers were ever taken, from 0 on
 */
public record PoolRecord(int bits, int used) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, PoolRecord> TABLE =
      new TableId<>("pools", 32, FeatureLevel.ACCESS, 10_000);

  /** The most bits of a number: all of a pool are looked through if none is unused. */
  public static final int BITS_MAX = 12;

  int size() {
    return 1 << bits;
  }
}
