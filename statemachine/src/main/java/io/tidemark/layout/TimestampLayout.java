package io.tidemark.layout;

/**
 * The bits of a {@code timestamp}: 45 bits of Unix milliseconds, then an 18-bit counter that
 * carries into them. TiDB's timestamp oracle has the same layout.
 */
public final class TimestampLayout {

  public static final int COUNTER_BITS = 18;

  /** The first time that has no timestamps, in the year 3084. */
  public static final long END_MILLIS = Long.MAX_VALUE >>> COUNTER_BITS;

  private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;

  private TimestampLayout() {}

  /** Returns the lowest value of a millisecond. A time outside the layout gives its nearest end. */
  public static long first(long millis) {
    return Math.clamp(millis, 0, END_MILLIS) << COUNTER_BITS;
  }

  /**
   * Returns where a millisecond starts to count: in its lower half, so that IDs spread over shards.
   *
   * @param random its lowest bits are used
   */
  public static long start(long millis, long random) {
    return first(millis) | (random & (COUNTER_MASK >>> 1));
  }

  public static long millis(long timestamp) {
    return timestamp >>> COUNTER_BITS;
  }

  public static long counter(long timestamp) {
    return timestamp & COUNTER_MASK;
  }
}
