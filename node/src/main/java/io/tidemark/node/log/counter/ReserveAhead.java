package io.tidemark.node.log.counter;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

/**
 * Decides how many values the leader reserves for a line beyond those that requests wait for. They
 * are skipped if the leader changes or anything else moves the mark. Not thread-safe.
 */
final class ReserveAhead {

  /** A line is busy after a burst of this many requests, or at over six a second. */
  private static final double BUSY_REQUESTS = 24;

  private static final double REQUEST_MEMORY_NANOS = SECONDS.toNanos(4);

  /** How much demand a busy line gets. */
  private static final double VALUE_MEMORY_NANOS = SECONDS.toNanos(1);

  private static final long EXACT_NANOS = MINUTES.toNanos(10);

  /** Early in a term, requests that found no ready leader still arrive through the log. */
  private static final long TAKEOVER_NANOS = SECONDS.toNanos(5);

  private static final long SHARE_OF_REST = 16;
  private static final long LAST_VALUES = 1_000;

  private final long termBegunNanos;
  private long lastNanos;
  private long exactUntilNanos;

  /** Sums that decay exponentially. */
  private double requests;

  private double values;

  ReserveAhead(long termBegunNanos, long nowNanos) {
    this.termBegunNanos = termBegunNanos;
    this.lastNanos = nowNanos;
    this.exactUntilNanos = nowNanos;
  }

  void requested(long count, long nowNanos) {
    long elapsed = nowNanos - lastNanos;
    lastNanos = nowNanos;
    requests = requests * Math.exp(-elapsed / REQUEST_MEMORY_NANOS) + 1;
    values = values * Math.exp(-elapsed / VALUE_MEMORY_NANOS) + count;
  }

  /** Records that something else moves the mark, which is likely to happen again. */
  void markMoved(long nowNanos) {
    exactUntilNanos =
        nowNanos + (nowNanos - termBegunNanos < TAKEOVER_NANOS ? TAKEOVER_NANOS : EXACT_NANOS);
  }

  boolean isExact(long nowNanos) {
    return nowNanos - exactUntilNanos < 0;
  }

  /** Returns whether nobody has asked for a while. */
  boolean isIdle(long nowNanos) {
    return nowNanos - lastNanos > 2 * REQUEST_MEMORY_NANOS;
  }

  /**
   * @param left how many values the line has after those that requests wait for
   */
  long count(long left, long nowNanos) {
    if (requests < BUSY_REQUESTS || isExact(nowNanos)) {
      return 0;
    }
    return Math.clamp(Math.min(left / SHARE_OF_REST, left - LAST_VALUES), 0, (long) values);
  }
}
