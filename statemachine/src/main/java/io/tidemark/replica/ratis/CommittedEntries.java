package io.tidemark.replica.ratis;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Halts a member rather than let a leader replace an entry that it has known to be committed. Every
 * leader has those entries (Raft's Leader Completeness), unless a disk that voted for it went back
 * in time. Ratis forgets its commit index at a restart, and would then truncate them.
 *
 * @param knownIndex the highest commit index of this member's earlier processes; must not block
 * @param dataDir for the message
 */
public record CommittedEntries(LongSupplier knownIndex, Path dataDir, FaultHandler faults) {

  private static final String KEY = CommittedEntries.class.getName();

  /** Applies to the server that is built with these parameters. */
  public void addTo(Parameters parameters) {
    parameters.put(KEY, this, CommittedEntries.class);
  }

  /** Without any, a request that conflicts with this process's commits only fails. */
  static CommittedEntries of(@Nullable Parameters parameters) {
    CommittedEntries given =
        parameters == null ? null : parameters.get(KEY, CommittedEntries.class);
    return given == null ? new CommittedEntries(() -> -1, Path.of(""), _ -> {}) : given;
  }

  /**
   * Returns whether a leader's entry differs from a committed one.
   *
   * @param log returns this member's entry at an index; null if it is not in the log
   */
  public static boolean conflicts(
      TermIndex ofLeader, long commitIndex, LongFunction<@Nullable TermIndex> log) {
    TermIndex own = ofLeader.getIndex() <= commitIndex ? log.apply(ofLeader.getIndex()) : null;
    return own != null && own.getTerm() != ofLeader.getTerm();
  }

  void require(RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
    long term = request.getLeaderTerm();
    if (request.hasPreviousLog()) {
      require(
          division, request.getServerRequest(), term, TermIndex.valueOf(request.getPreviousLog()));
    }
    long committed = commitIndex(division);
    for (LogEntryProto entry : request.getEntriesList()) {
      if (entry.getIndex() > committed) {
        break;
      }
      require(division, request.getServerRequest(), term, TermIndex.valueOf(entry));
    }
  }

  void require(RaftServer.Division division, InstallSnapshotRequestProto request)
      throws IOException {
    TermIndex last = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
    require(division, request.getServerRequest(), request.getLeaderTerm(), last);
  }

  /** Reads the term last: a deposed leader may lack what its successor has committed meanwhile. */
  private void require(
      RaftServer.Division division, RaftRpcRequestProto header, long leaderTerm, TermIndex entry)
      throws IOException {
    if (conflicts(entry, commitIndex(division), division.getRaftLog()::getTermIndex)
        && leaderTerm >= division.getInfo().getCurrentTerm()) {
      String detail =
          "leader %s lacks the committed log entry %d that node %s has, so it was elected with a disk that was rolled back, and IDs may have repeated. Keep %s, which may be the only copy of that entry, and don't rejoin this node. Stop all nodes, and restore the cluster from this directory with a bound that covers both histories"
              .formatted(
                  header.getRequestorId().toStringUtf8(),
                  entry.getIndex(),
                  division.getId(),
                  dataDir);
      faults.halt(new Fault(Fault.Cause.OLDER_DISK, detail, null));
      throw new IOException(detail);
    }
  }

  private long commitIndex(RaftServer.Division division) throws ServerNotReadyException {
    if (!RatisInternals.hasStarted(division)) {
      throw new ServerNotReadyException("this member is still reading its log");
    }
    return Math.max(knownIndex.getAsLong(), division.getRaftLog().getLastCommittedIndex());
  }
}
