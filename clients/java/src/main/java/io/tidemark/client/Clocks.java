package io.tidemark.client;

/** A source of the current time. */
interface Clocks {
  Clocks SYSTEM = () -> new Moment(System.nanoTime(), System.currentTimeMillis());

  /**
   * A reading of two clocks. The monotonic clock stops while the machine sleeps, and the wall clock
   * may be set back. Using both, an age is only underestimated if both happen.
   */
  record Moment(long nanos, long wallMillis) {}

  Moment now();
}
