package io.tidemark.client;

import java.util.concurrent.TimeUnit;

/** A source of the current time. */
interface Clocks {
  Clocks SYSTEM = () -> new Moment(System.nanoTime(), System.currentTimeMillis());

  /**
   * A reading of two clocks. The monotonic clock stops while the machine sleeps, and the wall clock
   * may be set back. Using both, an age is only underestimated if both happen.
   */
  record Moment(long nanos, long wallMillis) {
    long nanosSince(Moment earlier) {
      return Math.max(
          nanos - earlier.nanos, TimeUnit.MILLISECONDS.toNanos(wallMillis - earlier.wallMillis));
    }
  }

  Moment now();
}
