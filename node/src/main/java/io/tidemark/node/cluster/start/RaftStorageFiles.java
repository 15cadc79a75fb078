package io.tidemark.node.cluster.start;

import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.DamagedLogException;
import io.tidemark.replica.disk.LogSegment;
import io.tidemark.replica.disk.StoredLog;
import io.tidemark.replica.disk.StoredTerm;
import io.tidemark.snapshot.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.jspecify.annotations.Nullable;

/**
 * Accesses Ratis' storage while Ratis is not running. Ratis silently formats an empty directory on
 * recovery, so it is only started on existing storage, and formatting is a separate step.
 */
public final class RaftStorageFiles {

  private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d{1,18}_(\\d{1,18})");

  private final Path raft;
  private final Path replica;
  private final String clusterId;

  /**
   * @param raft Ratis' storage directory
   * @param replica the directory that contains the snapshots
   */
  public RaftStorageFiles(Path raft, Path replica, String clusterId) {
    this.raft = raft;
    this.replica = replica;
    this.clusterId = clusterId;
  }

  /**
   * Durably creates empty storage, replacing the remains of an interrupted attempt. Only for a node
   * that has never run Raft.
   *
   * @param properties name the storage directory
   */
  void format(RaftProperties properties) throws IOException {
    DurableFiles.deleteTree(raft);
    Files.createDirectories(raft);
    StorageImplUtils.initRaftStorage(clusterId, StartupOption.FORMAT, properties).close();
    // Ratis fsyncs the file, but not the directories.
    DurableFiles.fsync(meta());
    for (Path directory : List.of(current(), raft.resolve(clusterId), raft)) {
      DurableFiles.fsyncDirectory(directory);
    }
  }

  /**
   * Deletes what an earlier member of this name has left, and creates empty storage. Only for a
   * node that has not run Raft since its admission.
   *
   * @param properties name the storage directory
   */
  public void reset(RaftProperties properties) throws IOException {
    deleteSnapshots();
    format(properties);
  }

  /**
   * Deletes the log and the snapshots, and keeps the term and the vote. Only for a node that the
   * committed configuration doesn't include.
   */
  public void startOver() throws IOException {
    // From the end, so that an interruption leaves no gap.
    for (LogSegment segment : LogSegment.list(current()).reversed()) {
      Files.delete(segment.file());
    }
    for (Path file : DurableFiles.list(current())) {
      if (!file.equals(meta())) {
        DurableFiles.deleteTree(file);
      }
    }
    DurableFiles.fsyncDirectory(current());
    deleteSnapshots();
  }

  /** Makes Raft reject every leader of an earlier term. */
  public void raiseTerm(long term) throws IOException {
    StoredTerm.raise(meta(), term);
  }

  /** Checkpoint files stay, so that a download resumes; they are verified before they are used. */
  private void deleteSnapshots() throws IOException {
    for (Path child : DurableFiles.list(replica)) {
      if (!child.endsWith(Manifest.DIRECTORY)) {
        DurableFiles.deleteTree(child);
      }
    }
  }

  /** Returns the last index in the newest snapshot, or -1 if there is none. */
  public long snapshotIndex() throws IOException {
    return lastSnapshotIndex();
  }

  /** Returns whether storage for this cluster exists. */
  public boolean exists() throws IOException {
    return Files.isRegularFile(meta()) && Files.size(meta()) > 0;
  }

  /**
   * Reads the log and verifies that every entry is intact and that {@code raft-meta} is not older
   * than the entries. Changes nothing.
   *
   * @throws DamagedLogException if anything is damaged or missing
   */
  public StoredLog readLog() throws IOException {
    StoredLog log = StoredLog.read(current(), lastSnapshotIndex());
    StoredTerm.require(meta(), log.last().term());
    return log;
  }

  /** Returns the last index in the log or a snapshot, or -1 if there is none. */
  public long lastIndex(StoredLog log) throws IOException {
    return Math.max(log.last().index(), lastSnapshotIndex());
  }

  private long lastSnapshotIndex() throws IOException {
    Path newest = newestSnapshot();
    return newest == null ? -1 : indexOf(newest);
  }

  @Nullable Path newestSnapshot() throws IOException {
    return DurableFiles.list(replica.resolve("snapshots")).stream()
        .filter(file -> indexOf(file) >= 0)
        .max(Comparator.comparingLong(RaftStorageFiles::indexOf))
        .orElse(null);
  }

  /** Returns the last index in a snapshot, or -1 for any other file. */
  private static long indexOf(Path file) {
    Matcher matcher = SNAPSHOT.matcher(file.getFileName().toString());
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : -1;
  }

  /** Returns the directory of the log's segments. */
  public Path current() {
    return raft.resolve(clusterId).resolve("current");
  }

  private Path meta() {
    return current().resolve("raft-meta");
  }
}
