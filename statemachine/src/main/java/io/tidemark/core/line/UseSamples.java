package io.tidemark.core.line;

/**
 * Two samples of a line's reserved total. They give the rate of use of a {@code monotonic} line,
 * which keeps no history of ranges.
 *
 * @param older the start of the measurement; equals {@code newer} on a young line
 * @param latestMillis the replicated time of the latest reservation
 */
public record UseSamples(Sample older, Sample newer, long latestMillis) {
  /** The samples of a line that has none. */
  public static final UseSamples NONE = new UseSamples(new Sample(0, 0), new Sample(0, 0), 0);

  /** The samples are at least this far apart in time, so that a burst doesn't decide the rate. */
  static final long APART_MILLIS_MIN = 300_000;

  /** They are also this many values apart, so that a quiet line has a rate. */
  static final long APART_VALUES_MIN = 128;

  /** A line's {@link LineRecord#reservedTotal} after a reservation at a replicated time. */
  public record Sample(long millis, long total) {}

  /** Returns the samples after a reservation. */
  UseSamples after(long nowMillis, long total) {
    Sample now = new Sample(nowMillis, total);
    if (equals(NONE)) {
      return new UseSamples(now, now, nowMillis);
    }
    boolean due =
        nowMillis - newer.millis() >= APART_MILLIS_MIN && total - newer.total() >= APART_VALUES_MIN;
    return due ? new UseSamples(newer, now, nowMillis) : new UseSamples(older, newer, nowMillis);
  }

  /**
   * Estimates how many values were reserved after a time, assuming even use between the samples.
   *
   * @param total the line's present total
   */
  public long takenAfter(long millis, long total) {
    return part(older, newer, millis) + part(newer, new Sample(latestMillis, total), millis);
  }

  private static long part(Sample from, Sample to, long afterMillis) {
    if (afterMillis >= to.millis()) {
      return 0;
    }
    long values = Math.max(0, to.total() - from.total()); // The leader may have skipped some since.
    return afterMillis <= from.millis()
        ? values
        : Math.round((double) values * (to.millis() - afterMillis) / (to.millis() - from.millis()));
  }
}
