package io.tidemark.replica;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.LogPosition;
import io.tidemark.replica.disk.DurabilityMarkerFile;
import io.tidemark.replica.disk.RaftFiles;
import io.tidemark.replica.disk.StoredConfiguration;
import io.tidemark.replica.live.FaultLatch;
import io.tidemark.replica.snapshot.SnapshotWriter;
import java.io.IOException;

/** Makes Ratis' files durable where Ratis doesn't, and halts the node if that fails. */
final class RaftFileSync {

  private final RaftFiles files;
  private final DurabilityMarkerFile markerFile;
  private final SnapshotWriter writer;
  private final FaultLatch faults;

  RaftFileSync(
      RaftFiles files, DurabilityMarkerFile markerFile, SnapshotWriter writer, FaultLatch faults) {
    this.files = files;
    this.markerFile = markerFile;
    this.writer = writer;
    this.faults = faults;
  }

  /** Fsyncs the directory entries of new log segments before their contents are acknowledged. */
  void syncSegments() {
    onRaftFiles("a segment of the log", RaftFiles::fsyncNewSegments);
  }

  /** Notes that the log is about to be truncated from this index. */
  void replaceFrom(long index) {
    files.replaceFrom(index);
  }

  /**
   * Verifies and fsyncs Ratis' configuration file. Ratis only logs a failure to write it, and does
   * not fsync its directory.
   */
  void confirmConfiguration(LogPosition position) {
    onRaftFiles(
        "the configuration of index " + position.index(),
        raft -> {
          StoredConfiguration stored = raft.configuration();
          if (stored.index() < position.index()) {
            throw new IOException("raft-meta.conf does not hold it; check the disk");
          }
          raft.fsyncDirectory();
          StoredConfiguration confirmed = stored.at(position.index());
          writer.record(markerFile, last -> last.withConfiguration(confirmed));
        });
  }

  private void onRaftFiles(String what, RaftFilesStep step) {
    try {
      step.run(files);
    } catch (IOException e) {
      throw faults.halt(
          Fault.Cause.LOG_FAILED, "%s was not stored: %s".formatted(what, e.getMessage()), e);
    }
  }

  @FunctionalInterface
  private interface RaftFilesStep {
    void run(RaftFiles raft) throws IOException;
  }
}
