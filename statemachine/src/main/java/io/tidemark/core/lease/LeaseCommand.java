package io.tidemark.core.lease;

import io.tidemark.core.command.Command;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.WorkerRange;
import org.jspecify.annotations.Nullable;

/** Commands on leases and pooled worker numbers, decided by {@link LeaseRules}. */
public sealed interface LeaseCommand extends Command {

  /** The minimum duration of a lease. */
  long TTL_MILLIS_MIN = 1_000;

  /** The maximum duration of a lease. */
  long TTL_MILLIS_MAX = 86_400_000;

  /** The maximum length of a holder's name. */
  int HOLDER_LENGTH_MAX = 255;

  @Override
  default int featureLevel() {
    return FeatureLevel.LEASES;
  }

  /**
   * Acquires a free lease, or renews it.
   *
   * @param holder identifies the caller; the current holder renews the lease
   */
  record Acquire(NamespaceName lease, String holder, long ttlMillis) implements LeaseCommand {}

  /**
   * Releases a lease.
   *
   * @param token the fencing token that the holder received
   */
  record Release(NamespaceName lease, long token) implements LeaseCommand {}

  /**
   * Acquires or renews a worker number from a pool, for a generator outside the cluster.
   *
   * @param holder identifies one run of a generator, because another run doesn't know which
   *     timestamps this one used
   * @param bits the width of a worker number, 1 to {@link PoolRecord#BITS_MAX}
   * @param workers the numbers that the generator accepts, which the pool then keeps; null for the
   *     kept ones
   */
  record ClaimNumber(
      NamespaceName pool, String holder, int bits, long ttlMillis, @Nullable WorkerRange workers)
      implements LeaseCommand {

    @Override
    public int featureLevel() {
      return WorkerRange.featureLevel(workers, FeatureLevel.LEASES);
    }
  }
}
