package io.tidemark.node.issue.sequence;

import java.util.Arrays;

/**
 * A sliding-window counter.
 *
 * <p>Thread-safe.
 */
final class RecentCounts {

  /** One more slot than is needed to cover the window. */
  private static final int SLOTS = 5;

  private final long slotNanos;
  private final long begunNanos;
  private final long[] times = new long[SLOTS];
  private final long[] counts = new long[SLOTS];

  /**
   * Creates an empty counter.
   *
   * @param nanos the minimum length of the window; it can be up to a quarter longer
   */
  RecentCounts(long nanos, long nowNanos) {
    this.begunNanos = nowNanos;
    this.slotNanos = Math.max(1, nanos / (SLOTS - 1));
    Arrays.fill(times, Long.MIN_VALUE);
  }

  synchronized void add(long count, long nowNanos) {
    long time = slotOf(nowNanos);
    int slot = Math.floorMod(time, SLOTS);
    if (times[slot] != time) {
      times[slot] = time;
      counts[slot] = 0;
    }
    counts[slot] += count;
  }

  synchronized long sum(long nowNanos) {
    long time = slotOf(nowNanos);
    long sum = 0;
    for (int slot = 0; slot < SLOTS; slot++) {
      if (times[slot] > time - SLOTS) {
        sum += counts[slot];
      }
    }
    return sum;
  }

  /** Uses the time since the start, because a monotonic clock may overflow at any moment. */
  private long slotOf(long nowNanos) {
    return Math.floorDiv(nowNanos - begunNanos, slotNanos);
  }
}
