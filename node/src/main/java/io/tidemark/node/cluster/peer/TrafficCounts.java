package io.tidemark.node.cluster.peer;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a process has issued since it started.
 *
 * @param clockMillis its wall-clock time when it read the counters
 * @param requests the requests that got IDs
 * @param errors the requests that failed for a reason on the server
 * @param waits the requests by how long they waited for the cluster, in ascending order
 * @param failures null if no request has failed recently
 * @param recent null from a release that doesn't report it
 */
public record TrafficCounts(
    long clockMillis,
    long ids,
    long requests,
    long errors,
    List<Bucket> waits,
    @Nullable Failures failures,
    @Nullable RecentTraffic recent) {

  /** Creates counts without names. */
  public TrafficCounts(
      long clockMillis,
      long ids,
      long requests,
      long errors,
      List<Bucket> waits,
      @Nullable Failures failures) {
    this(clockMillis, ids, requests, errors, waits, failures, null);
  }

  /** Returns a copy with the busiest namespaces and callers. */
  public TrafficCounts with(RecentTraffic busiest) {
    return new TrafficCounts(clockMillis, ids, requests, errors, waits, failures, busiest);
  }

  /**
   * Requests that have kept failing with status 500 or 503.
   *
   * @param seconds from the first of them to the latest
   * @param code the latest one's problem code
   */
  public record Failures(long seconds, String code) {}

  /**
   * The number of requests that waited no longer than a bound.
   *
   * @param microsMax the bound; null for none
   */
  public record Bucket(@Nullable Long microsMax, long count) {}
}
