package io.tidemark.client;

/**
 * Estimates how many IDs to buffer: enough for a short time at the recent peak rate. The estimate
 * rises immediately, and halves every {@link #HALF_LIFE_SECONDS} when demand drops.
 */
final class Demand {
  /**
   * The seconds of demand to buffer. A burst at twenty times the rate is covered for a tenth of a
   * second.
   */
  private static final double HELD_SECONDS = 2;

  private static final double HALF_LIFE_SECONDS = 10;

  /** A shorter sample would make a few IDs look like a high rate. */
  private static final double SAMPLE_SECONDS_MIN = 0.1;

  private static final double NANOS = 1e9;

  private final double heldMin;
  private final double heldMax;
  private final double heldSeconds;

  private double held;
  private long sampleTaken;
  private long sampleNanos;

  Demand(PrefetchSettings settings, long nowNanos) {
    this.heldMin = settings.heldMin();
    this.heldMax = settings.heldMax();
    this.heldSeconds = Math.min(HELD_SECONDS, settings.ageMillisMax() / 2_000.0);
    this.held = heldMin;
    this.sampleNanos = nowNanos;
  }

  /**
   * Returns the new target size of the buffer.
   *
   * @param taken the total number of IDs taken so far
   */
  int held(long taken, long nowNanos) {
    double seconds = (nowNanos - sampleNanos) / NANOS;
    double rate = (taken - sampleTaken) / Math.max(seconds, SAMPLE_SECONDS_MIN);
    double faded = held * Math.pow(0.5, seconds / HALF_LIFE_SECONDS);
    double now = bounded(Math.max(rate * heldSeconds, faded));
    if (seconds >= SAMPLE_SECONDS_MIN) {
      held = now;
      sampleTaken = taken;
      sampleNanos = nowNanos;
    }
    return (int) now;
  }

  /** Starts again from the minimum, without regard to earlier demand. */
  void reset(long taken, long nowNanos) {
    held = heldMin;
    sampleTaken = taken;
    sampleNanos = nowNanos;
  }

  /** Doubles the estimate, because a caller had to wait. */
  void ranDry() {
    held = bounded(2 * held);
  }

  private double bounded(double ids) {
    return Math.clamp(ids, heldMin, heldMax);
  }
}
