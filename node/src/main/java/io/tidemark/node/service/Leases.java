package io.tidemark.node.service;

import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.WorkerRange;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages time-limited leases and worker numbers. Every method can block until the request
 * deadline, so call it from a virtual thread.
 */
public interface Leases {

  /** The longest that a call waits for a lease to change. */
  Duration WAIT_MAX = Duration.ofSeconds(30);

  /** Acquires a free lease, or renews it for its current holder. */
  Result<Held> acquire(RequestContext context, NamespaceName lease, String holder, Duration life);

  /** Releases a lease if the token still holds it. */
  Result<Boolean> release(RequestContext context, NamespaceName lease, long token);

  /** Returns the holder of a lease, or empty if it is free. */
  Result<Optional<Held>> holder(RequestContext context, NamespaceName lease);

  /**
   * Waits until a lease is free or has another holder, and returns the holder.
   *
   * @param token the token of the holder that the caller knows
   * @param wait the maximum wait, capped at {@link #WAIT_MAX}
   */
  Result<Optional<Held>> watch(
      RequestContext context, NamespaceName lease, long token, Duration wait);

  /**
   * Acquires a worker number for a generator outside the cluster, or renews it for the same holder.
   *
   * @param holder identifies one run of a generator
   * @param bits the width of a worker number
   * @param workers the numbers that the generator accepts; null for all
   */
  Result<WorkerNumber> claimNumber(
      RequestContext context,
      NamespaceName pool,
      String holder,
      int bits,
      Duration life,
      @Nullable WorkerRange workers);

  /** Acquires or renews any worker number of a pool. */
  default Result<WorkerNumber> claimNumber(
      RequestContext context, NamespaceName pool, String holder, int bits, Duration life) {
    return claimNumber(context, pool, holder, bits, life, null);
  }

  /**
   * A lease that is held.
   *
   * @param token the fencing token, larger than those of all previous holders
   * @param left the remaining time, as estimated by this node
   * @param renewed whether the holder already had the lease before the call
   */
  record Held(String holder, long token, Duration left, boolean renewed) {}

  /**
   * A worker number that is valid only for timestamps in the given interval.
   *
   * @param notBefore the start, inclusive
   * @param notAfter the end, exclusive
   */
  record WorkerNumber(int worker, Instant notBefore, Instant notAfter, long token) {}
}
