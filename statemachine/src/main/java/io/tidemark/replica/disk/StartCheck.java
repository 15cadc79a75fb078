package io.tidemark.replica.disk;

import io.tidemark.core.value.LogPosition;
import java.io.IOException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks at startup that the files on disk match the durability marker. Ratis itself treats a
 * missing snapshot as "start from zero" and a wiped directory as a new member. But a replica that
 * has lost acknowledged entries must not vote.
 */
public final class StartCheck {

  private final RaftFiles raft;
  private final LogPosition snapshot;

  /**
   * @param snapshot the newest snapshot, by its name; {@link LogPosition#NOTHING} if there is none
   */
  public StartCheck(RaftFiles raft, LogPosition snapshot) {
    this.raft = raft;
    this.snapshot = snapshot;
  }

  /**
   * Throws unless it is safe to start.
   *
   * @param marker the durability marker; null if the replica has never run
   * @throws IOException with a message that says what is missing and how to recover
   */
  public void require(@Nullable DurabilityMarker marker, String clusterId) throws IOException {
    requireLogReachesSnapshot();
    if (marker == null) {
      requireNothingOnDisk();
      return;
    }
    if (!marker.clusterId().equals(clusterId)) {
      throw new IOException(
          "the directory belongs to cluster %s, this node was started for cluster %s; give it the"
                  .formatted(marker.clusterId(), clusterId)
              + " directory of that cluster, or an empty one");
    }
    requireSnapshot(marker);
    requireLogMatchesSnapshot();
    requireApplied(marker);
    requireConfiguration(marker);
  }

  private void requireLogReachesSnapshot() throws IOException {
    OptionalLong first = raft.firstIndex();
    if (first.isPresent() && first.getAsLong() > snapshot.index() + 1) {
      throw lost(
          "the log begins at index %d, but %s"
              .formatted(
                  first.getAsLong(),
                  snapshot.index() < 0
                      ? "there is no snapshot of what came before"
                      : "the newest snapshot ends at " + snapshot.index()));
    }
  }

  /** Earlier versions could keep a conflicting log when they installed a snapshot. */
  private void requireLogMatchesSnapshot() throws IOException {
    LogPosition entry = raft.entryAt(snapshot.index());
    if (entry != null && !entry.equals(snapshot)) {
      throw new IOException(
          "entry %d has term %d in the log, but term %d in the snapshot; this replica could"
                  .formatted(entry.index(), entry.term(), snapshot.term())
              + " replicate entries that were never committed: remove it from the cluster and let"
              + " it rejoin with an empty directory");
    }
  }

  private void requireNothingOnDisk() throws IOException {
    if (raft.firstIndex().isPresent() || snapshot.index() >= 0) {
      throw lost(
          "there is a log or a snapshot, but the durability marker (witness file) is missing");
    }
  }

  private void requireSnapshot(DurabilityMarker marker) throws IOException {
    if (snapshot.index() < marker.snapshot().index()) {
      throw lost(
          "a snapshot up to index %d was taken or installed, but the newest one found ends at %d"
              .formatted(marker.snapshot().index(), snapshot.index()));
    }
  }

  private void requireApplied(DurabilityMarker marker) throws IOException {
    LogPosition applied = marker.applied();
    if (raft.term() < applied.term()) {
      throw lost(
          "raft-meta is at term %d, but an entry of term %d was applied"
              .formatted(raft.term(), applied.term()));
    }
    if (applied.index() > snapshot.index() && !applied.equals(raft.entryAt(applied.index()))) {
      throw lost(
          "entry %d of term %d was applied, but the log does not hold it"
              .formatted(applied.index(), applied.term()));
    }
  }

  private void requireConfiguration(DurabilityMarker marker) throws IOException {
    StoredConfiguration applied = marker.configuration();
    if (applied.index() < 0) {
      return;
    }
    StoredConfiguration stored = raft.configuration();
    if (stored.index() < applied.index()) {
      throw lost(
          "the configuration of index %d was applied, but raft-meta.conf %s"
              .formatted(
                  applied.index(),
                  stored.index() < 0 ? "is gone" : "holds that of index " + stored.index()));
    }
    if (stored.contradicts(applied)) {
      throw lost(
          "raft-meta.conf is damaged: it does not hold the members of the configuration of index "
              + applied.index());
    }
  }

  private static IOException lost(String what) {
    return new IOException(
        what
            + "; this replica has lost something it had acknowledged and must not vote: restore its"
            + " files as they were, or remove it from the cluster and let it rejoin with an"
            + " empty directory");
  }
}
