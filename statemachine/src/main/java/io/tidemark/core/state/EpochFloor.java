package io.tidemark.core.state;

/**
 * What a restored cluster keeps clear of, because the cluster that it was restored from may have
 * given it away after the backup: the beginnings of lines that the backup never saw, and the past
 * of snowflake worker numbers.
 *
 * @param values how many values such a line passes over before its first
 * @param timeMillis Unix time: before it any worker number may have been used, and any period begun
 *     that begins until then
 * @param exact whether a period is judged by where it lies in its own zone, and an operator's word
 *     counts that a name is new. Not so in a cluster that a version restored which knew neither:
 *     its replicas go on deciding as they did
 */
public record EpochFloor(long values, long timeMillis, boolean exact) {

  /** Of a cluster that was formed: nothing was issued before it. */
  public static final EpochFloor NONE = new EpochFloor(0, 0, false);

  public EpochFloor {
    if (values < 0 || timeMillis < 0) {
      throw new IllegalArgumentException(
          "floor of %d values and %d ms is negative".formatted(values, timeMillis));
    }
  }

  /** The floor of a cluster that is restored from a backup of a cluster with this one. */
  public EpochFloor raised(long moreValues, long laterMillis) {
    long sum = values + moreValues;
    return new EpochFloor(sum < 0 ? Long.MAX_VALUE : sum, Math.max(timeMillis, laterMillis), true);
  }
}
