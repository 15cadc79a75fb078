package io.tidemark.client;

import java.time.Duration;

/** Settings for prefetching IDs. Immutable: each method returns new settings. */
public final class PrefetchSettings {
  /** The minimum if none is set. It doesn't apply in a {@link QuietPeriod}. */
  static final int USUAL_HELD_MIN = 10;

  private static final PrefetchSettings DEFAULTS =
      new PrefetchSettings(Duration.ofMinutes(1), USUAL_HELD_MIN, 100_000, false);

  private final Duration ageMax;
  private final int heldMin;
  private final int heldMax;
  private final boolean explicitMin;

  private PrefetchSettings(Duration ageMax, int heldMin, int heldMax, boolean explicitMin) {
    if (ageMax.toMillis() <= 0 || heldMin < 1 || heldMax < heldMin) {
      throw new IllegalArgumentException(
          "ageMax must be at least 1 ms, and held(min, max) needs 1 <= min <= max");
    }
    this.ageMax = ageMax;
    this.heldMin = heldMin;
    this.heldMax = heldMax;
    this.explicitMin = explicitMin;
  }

  /**
   * Returns the defaults: IDs expire after a minute, and between 10 and 100,000 are buffered. Once
   * they have expired mostly unused, they are fetched only on demand until they are needed more
   * often.
   */
  public static PrefetchSettings defaults() {
    return DEFAULTS;
  }

  /**
   * Sets the age at which buffered IDs are discarded. This matters for IDs that contain a
   * timestamp, and for sequences that reset: with an age of one hour, the first hour of a day may
   * get the previous day's numbers.
   */
  public PrefetchSettings ageMax(Duration age) {
    return new PrefetchSettings(age, heldMin, heldMax, explicitMin);
  }

  /**
   * Sets the minimum and maximum size of the buffer. Within these bounds it adapts to demand. The
   * minimum is fetched even if it keeps expiring unused.
   */
  public PrefetchSettings held(int min, int max) {
    return new PrefetchSettings(ageMax, min, max, true);
  }

  /** Sets only the minimum size of the buffer; see {@link #held}. */
  public PrefetchSettings heldAtLeast(int min) {
    return held(min, Math.max(min, heldMax));
  }

  /** Sets only the maximum size of the buffer; see {@link #held}. */
  public PrefetchSettings heldAtMost(int max) {
    int min = explicitMin ? heldMin : Math.min(USUAL_HELD_MIN, max);
    return new PrefetchSettings(ageMax, min, max, explicitMin);
  }

  long ageMillisMax() {
    return ageMax.toMillis();
  }

  int heldMin() {
    return heldMin;
  }

  int heldMax() {
    return heldMax;
  }

  /** Returns the size of the buffer in a {@link QuietPeriod}. */
  int quietHeld() {
    return explicitMin ? heldMin : 0;
  }

  /** Returns whether callers with these and the other settings can share a buffer. */
  boolean hasSameBounds(PrefetchSettings other) {
    return ageMax.equals(other.ageMax) && heldMin == other.heldMin && heldMax == other.heldMax;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PrefetchSettings settings
        && hasSameBounds(settings)
        && explicitMin == settings.explicitMin;
  }

  @Override
  public int hashCode() {
    return ageMax.hashCode() + 31 * heldMin + heldMax;
  }

  @Override
  public String toString() {
    return explicitMin
        ? "ageMax(%s), held(%d, %d)".formatted(ageMax, heldMin, heldMax)
        : "ageMax(%s), heldAtMost(%d)".formatted(ageMax, heldMax);
  }
}
