package io.tidemark.core.state;

/**
 * The bounds that a restored cluster stays above, because the original cluster may have issued IDs
 * below them after the backup. They cover the first values of lines that are missing from the
 * backup, and the past timestamps of snowflake worker numbers.
 *
 * @param values how many values such a line skips
 * @param timeMillis the Unix time before which any worker number may have been used, and up to
 *     which any period may have started
 * @param exact whether periods are compared in their own time zone, and an operator may assert that
 *     a name is new. False if the cluster was restored by a version without these features, so that
 *     its replicas keep deciding as before
 */
public record EpochFloor(long values, long timeMillis, boolean exact) {

  /** The floor of a cluster that was never restored. */
  public static final EpochFloor NONE = new EpochFloor(0, 0, false);

  public EpochFloor {
    if (values < 0 || timeMillis < 0) {
      throw new IllegalArgumentException(
          "floor of %d values and %d ms is negative".formatted(values, timeMillis));
    }
  }

  /** Returns the floor of a cluster restored from a backup that has this floor. */
  public EpochFloor raised(long moreValues, long laterMillis) {
    long sum = values + moreValues;
    return new EpochFloor(sum < 0 ? Long.MAX_VALUE : sum, Math.max(timeMillis, laterMillis), true);
  }
}
