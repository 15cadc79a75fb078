package io.tidemark.replica.snapshot;

import io.tidemark.replica.disk.SnapshotStorage;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.transfer.CheckpointSender;
import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a snapshot when one is due, and determines how far the log may be purged once it is
 * written. Used by the apply thread; the {@link SnapshotWriter} reports from its own thread.
 */
public final class SnapshotSchedule implements SnapshotWriter.Report {

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);

  /** A snapshot that could not be taken is tried again after this many entries. */
  public static final long RETRY_ENTRIES = 1_000;

  /** No snapshot to report. */
  public static final long NO_SNAPSHOT = -1;

  private final SnapshotPace pace;
  private final SnapshotStorage snapshots;
  private final CheckpointSender sender;
  private final LongSupplier appliedIndex;
  private final FaultLatch faults;
  private final SnapshotEvents events;
  private volatile @Nullable SnapshotSummary newest;
  private volatile boolean failed;
  private volatile long notBefore;
  private volatile long keptAfter = Long.MAX_VALUE;
  private volatile long unwantedUpTo = NO_SNAPSHOT;

  // Only used by the apply thread.
  private long reported = NO_SNAPSHOT;
  private long purgeReported = NO_SNAPSHOT;

  /**
   * @param appliedIndex supplies the last applied index; must be thread-safe
   */
  public SnapshotSchedule(
      SnapshotBounds bounds,
      SnapshotStorage snapshots,
      CheckpointSender sender,
      LongSupplier appliedIndex,
      FaultLatch faults,
      SnapshotEvents events) {
    this.pace = new SnapshotPace(bounds);
    this.snapshots = snapshots;
    this.sender = sender;
    this.appliedIndex = appliedIndex;
    this.faults = faults;
    this.events = events;
  }

  /** Counts an applied entry. */
  public void applied(long index, int entryBytes) {
    pace.applied(index, entryBytes);
    sender.applied(entryBytes);
  }

  /** Counts the commands of an applied entry. */
  public void executed(int commands) {
    pace.executed(commands);
  }

  /** Makes a snapshot due, whatever was applied since the last one. */
  public void takeSoon() {
    pace.makeDue();
  }

  /** Keeps the entries after this index, whatever snapshots are taken. */
  public void keepLogAfter(long index) {
    keptAfter = index;
  }

  /** Makes the next snapshots purge up to this index, even entries that are kept for followers. */
  public void purgeAtLeast(long index) {
    unwantedUpTo = index;
  }

  /** Records an existing snapshot. */
  void found(SnapshotSummary snapshot) {
    newest = snapshot;
  }

  /** Records that the state was loaded from the newest snapshot, which ends at the index. */
  public void loaded(long index) {
    reported = index;
    purgeReported = index;
    pace.began(index);
    measure();
  }

  /**
   * Reports a finished snapshot, or else starts one if it is due.
   *
   * @param index the last entry that Ratis has delivered; it rejects a snapshot beyond that
   * @param begin starts a snapshot unless one is being written, and returns whether it did
   * @return the index up to which the log may be purged, if a snapshot finished since the last
   *     call; {@link #NO_SNAPSHOT} if none did, or if the whole log must be kept
   */
  public long poll(long index, BooleanSupplier begin) {
    long covered = snapshots.position().index();
    if (covered > reported && covered <= index) {
      reported = covered;
      measure();
      return purgeable(covered);
    }
    boolean due = failed ? index >= notBefore : pace.isDue(index);
    if (due && index > covered && begin.getAsBoolean()) {
      failed = false;
      pace.began(index);
    }
    return NO_SNAPSHOT;
  }

  /** Returns the index to purge up to. Ratis does not accept one below an earlier one. */
  private long purgeable(long covered) {
    long unwanted = unwantedUpTo;
    // A restart assumes that the log was purged up to the snapshot, so only a later index takes
    // effect.
    long forced =
        unwanted == NO_SNAPSHOT
            ? NO_SNAPSHOT
            : Math.min(covered, Math.max(unwanted, purgeReported + 1));
    long upTo =
        Math.min(
            Math.max(pace.purgeable(covered), forced),
            Math.min(sender.purgeLimit(covered), keptAfter));
    if (upTo <= purgeReported) {
      return NO_SNAPSHOT;
    }
    purgeReported = upTo;
    return upTo;
  }

  private void measure() {
    SnapshotSummary snapshot = newest;
    if (snapshot != null) {
      pace.measured(snapshot.rows(), snapshot.sizeBytes());
    }
  }

  @Override
  public void taken(SnapshotSummary snapshot) {
    newest = snapshot;
    events.snapshotTaken(snapshot);
  }

  @Override
  public void failed(IOException reason) {
    notBefore = appliedIndex.getAsLong() + RETRY_ENTRIES;
    failed = true;
    LOG.warn("a snapshot could not be taken; the log grows until one can", reason);
    events.snapshotFailed(reason);
  }

  @Override
  public void broken(RuntimeException reason) {
    faults.halt(
        FaultLatch.causeOf(reason), "writing a snapshot failed: " + reason.getMessage(), reason);
  }
}
