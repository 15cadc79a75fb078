package io.tidemark.core.lease;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;

/** What is somebody's for a while; decided by {@link LeaseRules}. */
public sealed interface LeaseCommand extends Command {

  /** The shortest time for which anything is leased. */
  long TTL_MILLIS_MIN = 1_000;

  /** The longest time for which anything is leased. */
  long TTL_MILLIS_MAX = 86_400_000;

  /** The most characters of a holder's name. */
  int HOLDER_LENGTH_MAX = 255;

  @Override
  default int featureLevel() {
    return FeatureLevel.ACCESS;
  }

  /**
   * Takes a lease that is free, or goes on with one.
   *
   * @param holder who wants it; the same again renews it
   */
  record Acquire(NamespaceName lease, String holder, long ttlMillis) implements LeaseCommand {}

  /**
   * Gives a lease back.
   *
   * @param token that the holder was told with it
   */
  record Release(NamespaceName lease, long token) implements LeaseCommand {}

  /**
   * Takes a worker number of a pool for a generator outside the cluster, or goes on with it.
   *
   * @param holder one run of a generator: another run doesn't know what this one has stamped
   * @param bits of a worker number, 1 to {@link PoolRecord#BITS_MAX}
   */
  record ClaimNumber(NamespaceName pool, String holder, int bits, long ttlMillis)
      implements LeaseCommand {}
}
