package io.tidemark.replica.transfer;

import io.tidemark.core.value.NodeName;
import io.tidemark.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which snapshot the leader sends to one follower, and when. A snapshot with a checkpoint
 * is only sent once the follower reports that it has all the files. Thread-safe; does not wait for
 * the follower.
 */
public final class FollowerCatchUp implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerCatchUp.class);

  static final long OFFER_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The pause before a snapshot is sent again. It doubles with each attempt, up to 32 times. */
  static final long RESEND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final CheckpointSender sender;
  private final NodeName follower;
  private final String address;
  private final Executor background;
  private volatile @Nullable SnapshotHold hold;

  // Guarded by this.
  private boolean offering;
  private boolean ready;
  private int sends;
  private long notBeforeNanos;
  private @Nullable String problem;
  private boolean closed;

  /**
   * @param background runs tasks that block
   */
  public FollowerCatchUp(
      CheckpointSender sender, NodeName follower, String address, Executor background) {
    this.sender = sender;
    this.follower = follower;
    this.address = address;
    this.background = background;
  }

  /**
   * Called repeatedly while the follower needs a snapshot.
   *
   * @param newest the leader's newest snapshot
   * @param responsive whether the follower responds to heartbeats; nothing is retained for one that
   *     is down
   * @return the snapshot to send now, or null to send only heartbeats
   */
  public synchronized @Nullable SnapshotInfo snapshotToSend(
      SnapshotInfo newest, boolean responsive) {
    SnapshotHold held = active();
    if (held == null) {
      try {
        if (isLogical(newest.getFiles().getFirst().getPath())) {
          return newest;
        }
        held = responsive && !closed ? sender.hold(follower) : null;
      } catch (IOException e) {
        report("the snapshot can't be read: " + e.getMessage());
      }
      if (held == null) {
        return null;
      }
      hold = held;
      ready = false;
      sends = 0;
      notBeforeNanos = sender.nanos();
    }
    if (ready) {
      ready = false;
      notBeforeNanos = sender.nanos() + (RESEND_NANOS << Math.min(sends++, 5));
      return held.pin().snapshot();
    }
    if (responsive && !offering && sender.nanos() - notBeforeNanos >= 0) {
      offering = true;
      notBeforeNanos = sender.nanos() + OFFER_NANOS;
      SnapshotHold offered = held;
      boolean sentBefore = sends > 0;
      background.execute(() -> offer(offered, sentBefore));
    }
    return null;
  }

  /** Called while the follower needs no snapshot. Ends the retention once it has caught up. */
  public void replicating(long matchIndex) {
    SnapshotHold held = active();
    if (held != null) {
      held.matched(matchIndex, sender.nanos());
      if (matchIndex >= sender.newestIndex() && sender.release(held, false)) {
        LOG.info("node {} has caught up", follower);
      }
    }
  }

  /** Returns the position of the snapshot that was last retained, if it ends at this index. */
  public @Nullable TermIndex snapshotAt(long index) {
    SnapshotHold held = hold;
    return held != null && held.index() == index ? held.pin().snapshot().getTermIndex() : null;
  }

  /** Returns whether the last attempt was abandoned because the follower made no progress. */
  public boolean hasStalled() {
    SnapshotHold held = hold;
    return active() == null && held != null && held.hasStalled();
  }

  @Override
  public synchronized void close() {
    closed = true;
    SnapshotHold held = hold;
    if (held != null) {
      sender.release(held, false);
    }
  }

  /** A missing or unrecognizable file is not, so that the sender examines it. */
  private static boolean isLogical(Path snapshot) throws IOException {
    return Files.exists(snapshot)
        && SnapshotFile.claimedCluster(snapshot).isPresent()
        && SnapshotFile.claimedManifest(snapshot).isEmpty();
  }

  private @Nullable SnapshotHold active() {
    SnapshotHold held = hold;
    if (held == null || held.isReleased()) {
      return null;
    }
    sender.enforceBounds(held);
    return held.isReleased() ? null : held;
  }

  private void offer(SnapshotHold held, boolean sentBefore) {
    boolean complete = false;
    try {
      if (sentBefore) {
        sender.verifySnapshot(held);
      }
      DownloadProgress progress =
          sender.offers().offer(follower, address, held.manifestId(), held.index());
      held.downloaded(progress.doneBytes(), sender.nanos());
      if (progress.mismatch() != null) {
        sender.verify(held, progress.mismatch(), true);
      }
      report(progress.problem());
      complete = progress.complete();
    } catch (IOException | UncheckedIOException e) {
      report(e.getMessage());
    } finally {
      synchronized (this) {
        offering = false;
        ready = complete && !held.isReleased();
      }
    }
  }

  private synchronized void report(@Nullable String latest) {
    if (latest != null && !latest.equals(problem) && !closed) {
      LOG.warn("node {} is not catching up: {}", follower, latest);
    }
    problem = latest;
  }
}
