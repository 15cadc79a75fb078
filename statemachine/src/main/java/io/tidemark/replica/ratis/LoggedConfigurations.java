package io.tidemark.replica.ratis;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Keeps a follower on the last configuration in its log (Raft's dissertation, 4.1). Ratis goes back
 * to an earlier one when a request overlaps the log, and would then count the wrong majority:
 *
 * <ol>
 *   <li>It records the request's configurations first, and forgets them again when it truncates the
 *       entries that they replace ({@code RaftServerImpl.notifyTruncatedLogEntry}).
 *   <li>If the request repeats entries, it forgets the configurations that follow them in the log
 *       ({@code ServerState.updateConfiguration}).
 * </ol>
 */
final class LoggedConfigurations {

  private LoggedConfigurations() {}

  /** Passes a request to Ratis. No other request may change the log meanwhile. */
  static CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, RaftServer.Division division, AppendEntriesRequestProto request)
      throws IOException {
    RaftLog log = division.getRaftLog();
    if (request.getEntriesCount() == 0 || request.getEntries(0).getIndex() >= log.getNextIndex()) {
      return server.appendEntriesAsync(request);
    }
    // Ratis rejects a request that repeats committed entries.
    long first = Math.max(request.getEntries(0).getIndex(), log.getLastCommittedIndex() + 1);
    try {
      return server.appendEntriesAsync(request);
    } finally {
      restore(division, Math.max(first, division.getRaftConf().getLogEntryIndex() + 1));
    }
  }

  private static void restore(RaftServer.Division division, long firstIndex) throws IOException {
    RaftLog log = division.getRaftLog();
    Object state = RatisInternals.read(RatisInternals.DIVISION_STATE, division);
    for (long index = firstIndex; index < log.getNextIndex(); index++) {
      LogEntryProto entry = log.get(index);
      if (entry != null && entry.hasConfigurationEntry()) {
        RatisInternals.call(RatisInternals.SET_CONFIGURATION, state, entry);
      }
    }
  }
}
