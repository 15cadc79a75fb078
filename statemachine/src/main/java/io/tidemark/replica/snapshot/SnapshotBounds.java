package io.tidemark.replica.snapshot;

/**
 * When snapshots are taken automatically, and how much log is retained before them for followers
 * that lag slightly. These bounds limit the log on disk to {@link #logBytesMax} bytes, even while
 * members are down.
 *
 * @param entriesMin a snapshot is due this many entries after the last one, or later if the state
 *     is large
 * @param bytesMin a snapshot is also due after this many bytes of entries, or later if the state is
 *     large
 * @param keptEntriesMax the maximum number of entries retained
 * @param keptBytesMax the maximum size of the entries retained
 */
public record SnapshotBounds(
    long entriesMin, long bytesMin, long keptEntriesMax, long keptBytesMax) {

  /**
   * A snapshot copies every row, at some 2 microseconds each; an entry takes about a millisecond to
   * apply. So this keeps copying below a fifth of the work.
   */
  static final long ROWS_PER_ENTRY = 100;

  /**
   * Events and idempotency records are large rows, whose copying cost depends on their size: about
   * 15 nanoseconds per byte.
   */
  static final long BYTES_PER_ENTRY = 2_000;

  /**
   * The state's size in bytes delays a snapshot by at most this many entries, which startup replays
   * in seconds.
   */
  static final long ENTRIES_BY_BYTES_MAX = 50_000;

  /**
   * How many commands count as much as one entry towards the next snapshot. A JVM that has just
   * started replays about 10,000 a second.
   */
  private static final long COMMANDS_PER_ENTRY = 10;

  /** Startup replays this much log in seconds. */
  private static final long REPLAYED_BYTES = 256 << 20;

  /**
   * If the log between two snapshots were smaller than this fraction of a snapshot, copying would
   * dominate the work.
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
   * Returns after how many commands the next snapshot is due. Under load an entry has hundreds, so
   * they determine how long a start replays.
   *
   * @param snapshotRows the rows in the newest snapshot's file, which excludes a checkpoint
   */
  long commandsDue(long snapshotRows) {
    return Math.max(
        Math.min(entriesMin, Long.MAX_VALUE / COMMANDS_PER_ENTRY) * COMMANDS_PER_ENTRY,
        snapshotRows);
  }

  /**
   * Returns after how many bytes of entries the next snapshot is due. That is the size of the
   * newest snapshot, or less if startup would take too long. Replaying a byte takes three times as
   * long as loading one.
   */
  long bytesDue(long snapshotBytes) {
    long replayed = Math.max(REPLAYED_BYTES, snapshotBytes / SNAPSHOT_PARTS);
    return Math.max(bytesMin, Math.min(snapshotBytes, replayed));
  }

  /**
   * Returns the maximum size of the log on disk. It is the sum of the retained entries (twice,
   * because a restart resets the count), the entries before the next snapshot, and the segments at
   * both ends, which are only deleted whole. The log keeps growing while a snapshot is being
   * written.
   *
   * @param snapshotBytes size of the newest snapshot
   */
  public long logBytesMax(long segmentBytesMax, long snapshotBytes) {
    return 2 * keptBytesMax + bytesDue(snapshotBytes) + 3 * segmentBytesMax;
  }
}
