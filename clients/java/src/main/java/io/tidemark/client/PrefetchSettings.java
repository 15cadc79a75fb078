package io.tidemark.client;

import java.time.Duration;

/** Settings for prefetching IDs. Immutable: each method returns new settings. */
public final class PrefetchSettings {
  private static final PrefetchSettings DEFAULTS =
      new PrefetchSettings(Duration.ofMinutes(1), 10, 100_000);

  private final Duration ageMax;
  private final int heldMin;
  private final int heldMax;

  private PrefetchSettings(Duration ageMax, int heldMin, int heldMax) {
    if (ageMax.toMillis() <= 0 || heldMin < 1 || heldMax < heldMin) {
      throw new IllegalArgumentException(
          "ageMax must be at least 1 ms, and held(min, max) needs 1 <= min <= max");
    }
    this.ageMax = ageMax;
    this.heldMin = heldMin;
    this.heldMax = heldMax;
  }

  /** Returns the defaults: IDs expire after a minute, and between 10 and 100,000 are buffered. */
  public static PrefetchSettings defaults() {
    return DEFAULTS;
  }

  /**
   * Sets the age at which buffered IDs are discarded. This matters for IDs that contain a
   * timestamp, and for sequences that reset: with an age of one hour, the first hour of a day may
   * get the previous day's numbers.
   */
  public PrefetchSettings ageMax(Duration age) {
    return new PrefetchSettings(age, heldMin, heldMax);
  }

  /** Sets the minimum and maximum size of the buffer. Within these bounds it adapts to demand. */
  public PrefetchSettings held(int min, int max) {
    return new PrefetchSettings(ageMax, min, max);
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

  @Override
  public boolean equals(Object other) {
    return other instanceof PrefetchSettings settings
        && ageMax.equals(settings.ageMax)
        && heldMin == settings.heldMin
        && heldMax == settings.heldMax;
  }

  @Override
  public int hashCode() {
    return ageMax.hashCode() + 31 * heldMin + heldMax;
  }

  @Override
  public String toString() {
    return "ageMax(%s), held(%d, %d)".formatted(ageMax, heldMin, heldMax);
  }
}
