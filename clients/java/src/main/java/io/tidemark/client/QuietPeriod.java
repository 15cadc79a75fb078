package io.tidemark.client;

import io.tidemark.client.Clocks.Moment;
import java.util.concurrent.TimeUnit;

/**
 * A time in which IDs are not fetched ahead. It begins when a block expires mostly unused, and ends
 * when callers would have used up the smallest usual block in time.
 */
final class QuietPeriod {
  private final long ageNanosMax;

  private Moment since;
  private long takenBefore;
  private long fetchingNanos;

  QuietPeriod(long ageMillisMax, long taken, Moment now) {
    this.ageNanosMax = TimeUnit.MILLISECONDS.toNanos(ageMillisMax);
    this.since = now;
    this.takenBefore = taken;
  }

  /**
   * Discounts a fetch's duration, or callers of a distant node could never take IDs fast enough.
   */
  void fetched(long nanos) {
    fetchingNanos += nanos;
  }

  /**
   * Returns whether demand has returned.
   *
   * @param taken the total number of IDs taken so far
   */
  boolean isOver(long taken, Moment now) {
    if (now.nanosSince(since) - fetchingNanos > ageNanosMax) {
      since = now;
      takenBefore = taken;
      fetchingNanos = 0;
    }
    // IDs that another thread was just discarding may have been counted as taken.
    takenBefore = Math.min(takenBefore, taken);
    return taken - takenBefore >= PrefetchSettings.USUAL_HELD_MIN;
  }
}
