package io.tidemark.replica;

/**
 * When a snapshot is taken by itself, and how much of the log stays before it for followers that
 * are a little behind. With these the log on disk has at most {@link #logBytesMax} bytes, whoever
 * is down.
 *
 * @param entriesMin so many entries after the last one, or more where the state is large
 * @param bytesMin or so many bytes of entries, or more where the state is large
 * @param keptEntriesMax the most entries that stay
 * @param keptBytesMax the most bytes of entries that stay
 */
public record SnapshotBounds(
    long entriesMin, long bytesMin, long keptEntriesMax, long keptBytesMax) {

  /**
   * A snapshot copies every row, at some 2 microseconds each; an entry takes about a millisecond to
   * apply. So this keeps copying below a fifth of the work.
   */
  static final long ROWS_PER_ENTRY = 100;

  /**
   * Rows of events and of remembered requests are large, and their bytes are what copying costs:
   * some 15 nanoseconds each.
   */
  static final long BYTES_PER_ENTRY = 2_000;

  /** Bytes put a snapshot off for so many entries at most, which a start replays in seconds. */
  static final long ENTRIES_BY_BYTES_MAX = 50_000;

  /** So much log a start replays in seconds. */
  private static final long REPLAYED_BYTES = 256 << 20;

  /**
   * With less log than such a part of a snapshot between two, copying would be most of the work.
   */
  private static final long SNAPSHOT_PARTS = 5;

  /**
   * @throws IllegalArgumentException if a bound is not positive
   */
  public SnapshotBounds {
    if (entriesMin < 1 || bytesMin < 1 || keptEntriesMax < 0 || keptBytesMax < 0) {
      throw new IllegalArgumentException(
          "snapshots after %d entries or %d bytes, %d entries or %d bytes kept: must be positive"
              .formatted(entriesMin, bytesMin, keptEntriesMax, keptBytesMax));
    }
  }

  /**
   * After how many bytes of entries the next snapshot is due: as many as the newest has, but fewer
   * once a start would take long. A byte takes three times as long to replay as to load.
   */
  long bytesDue(long snapshotBytes) {
    long replayed = Math.max(REPLAYED_BYTES, snapshotBytes / SNAPSHOT_PARTS);
    return Math.max(bytesMin, Math.min(snapshotBytes, replayed));
  }

  /**
   * The most bytes that the log takes on disk: what is kept, twice because a start begins to count
   * anew; what comes before the next snapshot; and the segments at both ends, which go as a whole.
   * While a snapshot is being written the log grows on.
   *
   * @param snapshotBytes size of the newest snapshot
   */
  public long logBytesMax(long segmentBytesMax, long snapshotBytes) {
    return 2 * keptBytesMax + bytesDue(snapshotBytes) + 3 * segmentBytesMax;
  }
}
