package io.tidemark.layout;

import static io.tidemark.layout.IdBits.checkFits;
import static io.tidemark.layout.IdBits.mask;

import java.time.Instant;

/**
 * The bit layout of a {@code snowflake}: ticks since an epoch, the worker number, and the sequence
 * within the tick, in at most 63 bits (the sign bit stays 0). The ticks come first, so that the IDs
 * of one worker increase, as in Twitter's Snowflake (2010).
 *
 * <p>Ticks begin at whole multiples of their length since 1970, whatever the epoch. So layouts with
 * the same tick length have the same tick boundaries, and only number the ticks differently.
 *
 * @param epochMillis Unix time of tick 0, 0 to 2^48 - 1, a multiple of the length of a tick
 * @param timeUnitMillis length of a tick, 1 to {@value #TIME_UNIT_MILLIS_MAX}
 * @param timeBits width of the tick, {@value #TIME_BITS_MIN} to {@value #TIME_BITS_MAX}
 * @param workerBits width of the worker number, 1 to {@value #WORKER_BITS_MAX}
 * @param sequenceBits width of the sequence, 1 to {@value #SEQUENCE_BITS_MAX}
 * @param order of the worker number and the sequence, after the tick
 */
public record SnowflakeLayout(
    long epochMillis,
    int timeUnitMillis,
    int timeBits,
    int workerBits,
    int sequenceBits,
    FieldOrder order) {

  /** The order of the fields, most significant first. */
  public enum FieldOrder {
    /** Twitter's order. */
    TIME_WORKER_SEQUENCE,
    /** Sonyflake's order. */
    TIME_SEQUENCE_WORKER
  }

  /** 2024-01-01T00:00:00Z, the epoch of {@link #DEFAULT}. */
  public static final long EPOCH_DEFAULT_MILLIS = 1_704_067_200_000L;

  /** The longest tick: a second. */
  public static final int TIME_UNIT_MILLIS_MAX = 1_000;

  /** The narrowest tick. */
  public static final int TIME_BITS_MIN = 28;

  /** The widest tick. */
  public static final int TIME_BITS_MAX = 48;

  /** The widest worker number. The count of such numbers fits in an {@code int}. */
  public static final int WORKER_BITS_MAX = 30;

  /** The widest sequence. */
  public static final int SEQUENCE_BITS_MAX = StampCounter.COUNTER_BITS_MAX;

  /** 41 bits of milliseconds since 2024, 10 of worker, 12 of sequence; lasts until 2093. */
  public static final SnowflakeLayout DEFAULT =
      new SnowflakeLayout(EPOCH_DEFAULT_MILLIS, 1, 41, 10, 12);

  /**
   * 41 bits of milliseconds since 2024, 5 of worker, 7 of sequence: never above 2^53 - 1, the
   * largest integer that is safe in JavaScript; lasts until 2093.
   */
  public static final SnowflakeLayout DEFAULT_53 =
      new SnowflakeLayout(EPOCH_DEFAULT_MILLIS, 1, 41, 5, 7);

  /** The maximum width of an ID that is a positive {@code long}. */
  public static final int BITS_MAX = 63;

  /** The maximum width of an ID that a {@code double} represents exactly. */
  public static final int BITS_MAX_53 = 53;

  /** Creates a layout with Twitter's field order. */
  public SnowflakeLayout(
      long epochMillis, int timeUnitMillis, int timeBits, int workerBits, int sequenceBits) {
    this(
        epochMillis,
        timeUnitMillis,
        timeBits,
        workerBits,
        sequenceBits,
        FieldOrder.TIME_WORKER_SEQUENCE);
  }

  /** Checks the bounds of every component and that the widths fit in 63 bits together. */
  public SnowflakeLayout {
    checkFits("epoch in milliseconds", epochMillis, IdBits.MILLIS_BITS);
    checkBetween("timeUnitMillis", timeUnitMillis, 1, TIME_UNIT_MILLIS_MAX);
    checkBetween("timeBits", timeBits, TIME_BITS_MIN, TIME_BITS_MAX);
    checkBetween("workerBits", workerBits, 1, WORKER_BITS_MAX);
    checkBetween("sequenceBits", sequenceBits, 1, SEQUENCE_BITS_MAX);
    if (timeBits + workerBits + sequenceBits > BITS_MAX) {
      throw new IllegalArgumentException(
          "timeBits %d, workerBits %d and sequenceBits %d are more than %d together"
              .formatted(timeBits, workerBits, sequenceBits, BITS_MAX));
    }
    if (epochMillis % timeUnitMillis != 0) {
      throw new IllegalArgumentException(
          "epoch %d is not a multiple of timeUnitMillis %d".formatted(epochMillis, timeUnitMillis));
    }
  }

  /**
   * Combines the fields into an ID, which is never negative.
   *
   * @throws IllegalArgumentException if a field does not fit its width; fields never wrap around
   */
  public long encode(long tick, int worker, int sequence) {
    checkFits("tick", tick, timeBits);
    checkFits("worker", worker, workerBits);
    checkFits("sequence", sequence, sequenceBits);
    return (tick << (workerBits + sequenceBits))
        | ((long) worker << workerShift())
        | ((long) sequence << sequenceShift());
  }

  SnowflakeLayout withEpoch(long millis) {
    return new SnowflakeLayout(millis, timeUnitMillis, timeBits, workerBits, sequenceBits, order);
  }

  public long tick(long id) {
    return id >>> (workerBits + sequenceBits);
  }

  public int worker(long id) {
    return (int) ((id >>> workerShift()) & mask(workerBits));
  }

  public int sequence(long id) {
    return (int) ((id >>> sequenceShift()) & mask(sequenceBits));
  }

  /** Returns the maximum width of an ID. */
  public int bits() {
    return timeBits + workerBits + sequenceBits;
  }

  /** Returns the number of ticks between 1970 and the epoch. */
  public long epochTick() {
    return epochMillis / timeUnitMillis;
  }

  /** Returns the tick that contains the given time; negative before the epoch. */
  public long tickAt(long unixMillis) {
    return Math.floorDiv(unixMillis - epochMillis, timeUnitMillis);
  }

  /** Returns the Unix time in milliseconds at which a tick begins. */
  public long millisAt(long tick) {
    return epochMillis + tick * timeUnitMillis;
  }

  /** Returns the exclusive upper bound of ticks, 2^timeBits. Every window must be clamped to it. */
  public long tickEnd() {
    return 1L << timeBits;
  }

  /** Returns the time at which this layout runs out of IDs. */
  public Instant exhaustion() {
    return Instant.ofEpochMilli(millisAt(tickEnd()));
  }

  private int workerShift() {
    return order == FieldOrder.TIME_WORKER_SEQUENCE ? sequenceBits : 0;
  }

  private int sequenceShift() {
    return order == FieldOrder.TIME_WORKER_SEQUENCE ? 0 : workerBits;
  }

  private static void checkBetween(String field, int value, int min, int max) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          "%s %d is not between %d and %d".formatted(field, value, min, max));
    }
  }
}
