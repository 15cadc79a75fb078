package io.tidemark.layout;

import io.tidemark.layout.SnowflakeLayout.FieldOrder;

/** Well-known snowflake layouts, for compatibility with existing decoders. */
public enum SnowflakePreset {

  /**
   * Twitter's Snowflake of 2010: 41 bits of milliseconds since 2010-11-04, 10 of worker (5 of data
   * centre and 5 of machine there), 12 of sequence.
   */
  TWITTER,

  /**
   * Sony's Sonyflake, version 1: 39 bits of 10 ms since 2014-09-01, then 8 of sequence, then 16 of
   * machine.
   */
  SONYFLAKE,

  /**
   * Instagram's layout of 2012: milliseconds since 2011-08-24, 13 bits of shard (the worker here),
   * 10 of sequence. The first of its 41 time bits is the sign bit of a 64-bit number; here it stays
   * 0.
   */
  INSTAGRAM,

  /**
   * Baidu's uid-generator: 28 bits of seconds, 22 of worker, 13 of sequence. The seconds last eight
   * and a half years and have run out for the original epoch (2016-05-20, China time), so this
   * preset needs another epoch.
   */
  BAIDU;

  /** Returns whether the user must choose an epoch. */
  public boolean needsEpoch() {
    return this == BAIDU;
  }

  /** Returns whether the layout is this preset. Only its epoch tells Twitter's from the default. */
  public boolean isNameOf(SnowflakeLayout layout) {
    // Only the epoch 0 is valid for every tick length.
    return this == TWITTER
        ? layout.equals(layout())
        : layout.withEpoch(0).equals(layout().withEpoch(0));
  }

  /** Returns the preset's layout with its original epoch. */
  public SnowflakeLayout layout() {
    return switch (this) {
      case TWITTER -> new SnowflakeLayout(1_288_834_974_657L, 1, 41, 10, 12);
      case SONYFLAKE ->
          new SnowflakeLayout(1_409_529_600_000L, 10, 39, 16, 8, FieldOrder.TIME_SEQUENCE_WORKER);
      case INSTAGRAM -> new SnowflakeLayout(1_314_220_021_721L, 1, 40, 13, 10);
      case BAIDU -> new SnowflakeLayout(1_463_673_600_000L, 1_000, 28, 22, 13);
    };
  }
}
