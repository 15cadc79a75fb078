package io.tidemark.node.issue.sequence;

import java.util.concurrent.atomic.LongAdder;

/**
 * Estimates the demand for a sequence, so that a holding lasts through a leader failover. It tracks
 * two figures. The rate is measured between reservations; it rises immediately and decays slowly.
 * The recent total assumes that the latest requests may repeat. Both are needed, because a single
 * batch can exceed an hour's worth of the rate.
 */
public final class Demand {

  /**
   * A sequence is busy if it received this many requests within the coverage time. Other sequences
   * reserve nothing in advance, so their values stay consecutive across nodes.
   */
  public static final int BUSY_REQUESTS = 5;

  private static final double NANOS_PER_SECOND = 1e9;
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The minimum time span over which batches are averaged into a rate. */
  private static final long BATCH_SPAN_NANOS_MIN = 1_000_000_000;

  /**
   * The minimum span for requests. It is shorter, so that a sequence or node that has just started
   * holds enough if it loses the leader.
   */
  private static final long REQUEST_SPAN_NANOS_MIN = 250_000_000;

  /**
   * For this long after the first request, the rate is multiplied by {@link #WARM_UP_FACTOR}.
   * Clients and freshly started nodes speed up by at least that much.
   */
  private static final long WARM_UP_NANOS = 10_000_000_000L;

  private static final int WARM_UP_FACTOR = 2;

  /** The half-life of an older rate estimate. */
  private static final double HALF_LIFE_NANOS = 5e9;

  private final LongAdder issued = new LongAdder();

  /** The number of issued IDs that were not the first of their request. */
  private final LongAdder inBatches = new LongAdder();

  private final long coveredMillis;
  private final RecentCounts recent;
  private final RecentCounts recentRequests;
  private final long begunNanos;
  private long counted;
  private long countedRequests;
  private long lastNanos;
  private long lastIssued;
  private long lastRequests;
  private double perSecond;
  private volatile boolean busy;

  /**
   * Creates an empty estimate.
   *
   * @param coveredMillis the coverage time: how long a holding should last
   */
  Demand(long nowNanos, long coveredMillis) {
    this.coveredMillis = coveredMillis;
    this.begunNanos = nowNanos;
    this.lastNanos = nowNanos;
    this.recent = new RecentCounts(coveredMillis * NANOS_PER_MILLI, lastNanos);
    this.recentRequests = new RecentCounts(coveredMillis * NANOS_PER_MILLI, lastNanos);
  }

  /** Records a request that received this many IDs. */
  void issued(int count) {
    if (count > 1) {
      inBatches.add(count - 1); // First, or a concurrent sample would count them as requests.
    }
    issued.add(count);
  }

  /** Returns whether requests are frequent enough to reserve in advance. */
  synchronized boolean isBusy(long nowNanos) {
    sample(nowNanos);
    busy = recentRequests.sum(nowNanos) >= BUSY_REQUESTS;
    return busy;
  }

  /** Returns the last result of {@link #isBusy}. */
  boolean wasBusy() {
    return busy;
  }

  /** Returns how many IDs were issued within the coverage time. */
  synchronized long recentlyIssued(long nowNanos) {
    sample(nowNanos);
    return recent.sum(nowNanos);
  }

  /** Returns how many IDs are needed for the coverage time. */
  synchronized long covering(long nowNanos) {
    sample(nowNanos);
    int factor = nowNanos - begunNanos < WARM_UP_NANOS ? WARM_UP_FACTOR : 1;
    long atThisRate = (long) (perSecond(nowNanos) * factor * coveredMillis / 1_000);
    return Math.max(atThisRate, recent.sum(nowNanos));
  }

  /** Records a reservation, which starts a new rate measurement. */
  synchronized void reserved(long nowNanos) {
    sample(nowNanos);
    perSecond = perSecond(nowNanos);
    lastNanos = nowNanos;
    lastIssued = counted;
    lastRequests = countedRequests;
  }

  private double perSecond(long nowNanos) {
    long passed = nowNanos - lastNanos;
    double measured =
        Math.max(
            rate(counted - lastIssued, passed, BATCH_SPAN_NANOS_MIN),
            rate(countedRequests - lastRequests, passed, REQUEST_SPAN_NANOS_MIN));
    return Math.max(measured, perSecond * Math.pow(0.5, passed / HALF_LIFE_NANOS));
  }

  private static double rate(long count, long passedNanos, long spanNanosMin) {
    return count * NANOS_PER_SECOND / Math.max(passedNanos, spanNanosMin);
  }

  /** Attributes everything issued since the last sample to the current time. */
  private void sample(long nowNanos) {
    long total = issued.sum();
    if (total != counted) {
      recent.add(total - counted, nowNanos);
      counted = total;
      long requests = Math.max(countedRequests, total - inBatches.sum());
      recentRequests.add(requests - countedRequests, nowNanos);
      countedRequests = requests;
    }
  }
}
