package io.tidemark.replica.ratis;

import io.tidemark.files.DurableFiles;
import io.tidemark.replica.disk.RaftFiles;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;

/** The steps that Ratis omits before it installs a snapshot. */
final class InstallPreparation {

  private final RaftServer.Division division;
  private final InstallSnapshotRequestProto chunk;
  private final RaftLog log;

  /** The snapshot's last entry. */
  private final TermIndex last;

  InstallPreparation(RaftServer.Division division, InstallSnapshotRequestProto chunk) {
    this.division = division;
    this.chunk = chunk;
    this.log = division.getRaftLog();
    this.last = TermIndex.valueOf(chunk.getSnapshotChunk().getTermIndex());
  }

  /**
   * Returns the chunk to pass to Ratis. Call it while no other request is in flight.
   *
   * @throws IOException if the leader must resend the snapshot
   */
  InstallSnapshotRequestProto run() throws IOException {
    if (log.getLastCommittedIndex() >= last.getIndex()) {
      return withoutConfiguration();
    }
    requireIdleLog();
    if (log.contains(last)) {
      // Ratis would keep the later entries, but fail to append after them. This makes it skip the
      // snapshot instead.
      log.updateCommitIndex(last.getIndex(), chunk.getLeaderTerm(), false);
      require(log.getLastCommittedIndex() >= last.getIndex(), "is still writing its log");
      return withoutConfiguration();
    }
    if (!chunk.getSnapshotChunk().getDone()) {
      return withoutConfiguration();
    }
    if (log.getTermIndex(last.getIndex()) != null) {
      // A conflicting log must be discarded (Raft, figure 13), or this member could replicate it
      // later. Ratis only discards a log that doesn't go beyond the snapshot.
      truncate(last.getIndex());
    }
    if (!chunk.hasLastRaftConfigurationLogEntryProto()) {
      return chunk;
    }
    LogEntryProto configuration = configurationWithinSnapshot();
    storeConfiguration(configuration);
    return chunk.toBuilder().setLastRaftConfigurationLogEntryProto(configuration).build();
  }

  /**
   * The leader sends its latest configuration. If its index were after the snapshot, the next
   * append would remove it, and restore the members from before the snapshot.
   */
  private LogEntryProto configurationWithinSnapshot() {
    LogEntryProto latest = chunk.getLastRaftConfigurationLogEntryProto();
    return latest.toBuilder().setIndex(Math.min(latest.getIndex(), last.getIndex())).build();
  }

  /** Ratis adopts the configuration of every chunk, even of a late one that installs nothing. */
  private InstallSnapshotRequestProto withoutConfiguration() {
    return chunk.toBuilder().clearLastRaftConfigurationLogEntryProto().build();
  }

  /**
   * An installation resets the log's writer without waiting for it. It also stores a configuration,
   * which the apply thread could replace with an earlier one from the log.
   */
  private void requireIdleLog() throws IOException {
    require(!division.getInfo().isLeader(), "has yet to step down");
    TermIndex end = log.getLastEntryTermIndex();
    require(end == null || log.getFlushIndex() >= end.getIndex(), "is still writing its log");
    long applied = Math.max(division.getInfo().getLastAppliedIndex(), log.getSnapshotIndex());
    require(applied >= log.getLastCommittedIndex(), "is still applying its log");
  }

  /** Ratis stores it after the snapshot. A crash in between would leave a former quorum. */
  private void storeConfiguration(LogEntryProto entry) throws IOException {
    LogEntryProto own =
        entry.getIndex() > log.getLastCommittedIndex() ? log.get(entry.getIndex()) : null;
    if (own != null
        && own.hasConfigurationEntry()
        && !LogProtoUtils.toRaftConfiguration(own)
            .equals(LogProtoUtils.toRaftConfiguration(entry))) {
      // Ratis can't start with two configurations at one index.
      truncate(entry.getIndex());
    }
    new RaftFiles(division.getRaftStorage(), DurableFiles::fsyncDirectory)
        .storeConfiguration(entry);
  }

  private void truncate(long index) throws IOException {
    // The sender's next heartbeat raises the term.
    require(
        division.getInfo().getCurrentTerm() == chunk.getLeaderTerm(),
        "doesn't follow the sender yet");
    // No timeout: the flush index is wrong until this completes, so the guard must stay locked.
    IOUtils.getFromFuture(log.truncate(index), () -> "truncating the log");
  }

  private static void require(boolean condition, String otherwise) throws IOException {
    if (!condition) {
      throw new IOException("this member %s; resend the snapshot".formatted(otherwise));
    }
  }
}
