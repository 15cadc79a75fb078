package io.tidemark.replica.snapshot;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Counts applied entries and bytes, to decide when a snapshot is due and which entries can be
 * purged. Used by the apply thread.
 */
final class SnapshotPace {

  /** How finely the kept bytes are measured. */
  private static final int MARKS = 32;

  private final SnapshotBounds bounds;
  private final Deque<Mark> marks = new ArrayDeque<>();
  private long snapshotIndex = -1;
  private long snapshotRows;
  private long snapshotBytes;
  private long totalBytes;
  private long totalBytesAtSnapshot;
  private long commandsSinceSnapshot;
  private volatile boolean due;

  /** How many bytes had been applied up to an entry. */
  private record Mark(long index, long totalBytes) {}

  SnapshotPace(SnapshotBounds bounds) {
    this.bounds = bounds;
  }

  void applied(long index, int bytes) {
    totalBytes += bytes;
    Mark newest = marks.peekLast();
    if (newest == null || totalBytes - newest.totalBytes() > bounds.keptBytesMax() / MARKS) {
      marks.addLast(new Mark(index, totalBytes));
    }
  }

  void executed(int commands) {
    commandsSinceSnapshot += commands;
  }

  /** Any thread may call it. */
  void makeDue() {
    due = true;
  }

  /** Restarts the count, because a snapshot was started, loaded or installed. */
  void began(long index) {
    snapshotIndex = index;
    totalBytesAtSnapshot = totalBytes;
    commandsSinceSnapshot = 0;
    due = false;
  }

  /** Records the size of the newest snapshot. */
  void measured(long rows, long sizeBytes) {
    snapshotRows = rows;
    snapshotBytes = sizeBytes;
  }

  boolean isDue(long appliedIndex) {
    long entriesBySize =
        Math.max(
            snapshotRows / SnapshotBounds.ROWS_PER_ENTRY,
            Math.min(
                snapshotBytes / SnapshotBounds.BYTES_PER_ENTRY,
                SnapshotBounds.ENTRIES_BY_BYTES_MAX));
    return due
        || commandsSinceSnapshot >= bounds.commandsDue(snapshotRows)
        || appliedIndex - snapshotIndex >= Math.max(bounds.entriesMin(), entriesBySize)
        || totalBytes - totalBytesAtSnapshot >= bounds.bytesDue(snapshotBytes);
  }

  /** Returns the last index that can be purged, given a snapshot up to {@code coveredIndex}. */
  long purgeable(long coveredIndex) {
    long beyondBytes = -1;
    while (!marks.isEmpty() && totalBytes - marks.element().totalBytes() >= bounds.keptBytesMax()) {
      beyondBytes = marks.remove().index();
    }
    if (beyondBytes >= 0) {
      // Keep it for the next call: an entry beyond the byte limit stays beyond it.
      marks.addFirst(new Mark(beyondBytes, 0));
    }
    return Math.min(coveredIndex, Math.max(beyondBytes, coveredIndex - bounds.keptEntriesMax()));
  }
}
