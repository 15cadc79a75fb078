package io.tidemark.replica;

import io.tidemark.replica.disk.DurableFiles;
import io.tidemark.replica.disk.RaftFiles;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;

/** The steps that Ratis omits before it installs a snapshot. Each is safe if none follows. */
final class InstallPreparation {

  private InstallPreparation() {}

  /** Call it before the last chunk is passed on, while no append or vote can begin. */
  static void run(RaftServer.Division division, InstallSnapshotRequestProto request)
      throws IOException {
    truncateConflict(division, request);
    if (request.hasLastRaftConfigurationLogEntryProto()) {
      // Ratis stores it after the snapshot. A crash in between would leave a former quorum.
      new RaftFiles(division.getRaftStorage(), DurableFiles::fsyncDirectory)
          .storeConfiguration(request.getLastRaftConfigurationLogEntryProto());
    }
  }

  /**
   * A log that conflicts with the snapshot's last entry must be discarded (Raft, figure 13), or
   * this member could later replicate entries that were never committed. Ratis only discards a log
   * that doesn't go beyond the snapshot, so this shortens it.
   */
  private static void truncateConflict(
      RaftServer.Division division, InstallSnapshotRequestProto request) throws IOException {
    TermIndex last = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
    RaftLog log = division.getRaftLog();
    TermIndex own = log.getTermIndex(last.getIndex());
    if (own == null || own.equals(last) || log.getLastCommittedIndex() >= last.getIndex()) {
      return;
    }
    if (division.getInfo().getCurrentTerm() != request.getLeaderTerm()) {
      throw new IOException("this member doesn't follow the sender yet; resend the snapshot");
    }
    IOUtils.getFromFuture(
        log.truncate(last.getIndex()), () -> "truncating the log", TimeDuration.ONE_MINUTE);
  }
}
