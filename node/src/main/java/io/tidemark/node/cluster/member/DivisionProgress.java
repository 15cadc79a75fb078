package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.LeadershipService;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.leadership.Voters;
import io.tidemark.replica.ratis.LeadershipControl;
import io.tidemark.replica.ratis.ReplicaStateMachine;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * The progress of this node's log, read without waiting for any lock. While a disk hangs, Ratis may
 * hold both the server's and the log's. Thread-safe.
 */
final class DivisionProgress implements ProgressWatch.Raft, LeadershipService.Raft {

  private final Division division;
  private final RaftServer.Division ratis;
  private final RaftLogBase log;
  private final LeadershipControl control;
  private volatile long knownLastIndex = -1;

  DivisionProgress(Division division, RaftServer.Division ratis) {
    this.division = division;
    this.ratis = ratis;
    this.log = (RaftLogBase) ratis.getRaftLog();
    this.control = LeadershipControl.of(ratis);
  }

  /** Returns the state for metrics. While the log is locked, its last index is a recent one. */
  RaftState state() {
    return new RaftState(
        division.role(),
        division.term(),
        commitIndex(),
        appliedIndex(),
        tryLastIndex().orElse(Math.max(knownLastIndex, flushIndex())));
  }

  @Override
  public NodeName self() {
    return division.self();
  }

  @Override
  public @Nullable NodeName leader() {
    return division.leader();
  }

  @Override
  public long leadingTerm() {
    long term = division.term();
    return ratis.getInfo().isLeader() && division.term() == term ? term : -1;
  }

  /** Ratis offers a timeout only for the write lock, which includes the read lock. */
  @Override
  public OptionalLong tryLastIndex() {
    try (AutoCloseableLock lock = log.tryWriteLock(TimeDuration.ZERO)) {
      if (lock == null || !log.isOpened()) {
        return OptionalLong.empty();
      }
      TermIndex last = log.getLastEntryTermIndex();
      knownLastIndex = last == null ? -1 : last.getIndex();
      return OptionalLong.of(knownLastIndex);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalLong.empty();
    }
  }

  @Override
  public long flushIndex() {
    return log.getFlushIndex();
  }

  @Override
  public long commitIndex() {
    return division.commitIndex();
  }

  @Override
  public long appliedIndex() {
    return division.appliedIndex();
  }

  @Override
  public Map<NodeName, Long> matchIndexes(long silenceMillisMax) {
    Map<NodeName, Long> stored = new TreeMap<>();
    division
        .silentMillis()
        .forEach((follower, silentMillis) -> {
          RaftPeerId id = RaftPeerId.valueOf(follower.value());
          boolean votes = ratis.getRaftConf().getPeer(id) != null;
          if (votes && silentMillis <= silenceMillisMax) {
            stored.put(follower, control.matchIndex(id));
          }
        });
    return stored;
  }

  @Override
  public Voters voters() {
    return division.voterNames();
  }

  @Override
  public boolean needsSnapshot(NodeName follower) {
    return control.needsSnapshot(RaftPeerId.valueOf(follower.value()));
  }

  @Override
  public int unansweredBytes(NodeName follower) {
    return control.unansweredBytes(RaftPeerId.valueOf(follower.value()));
  }

  @Override
  public long snapshotProgress() {
    return ((ReplicaStateMachine) ratis.getStateMachine()).snapshotProgress();
  }

  @Override
  public void resign(long term) {
    control.silence(term);
    division.stepDown();
  }

  @Override
  public void allowCandidacy(boolean allowed) {
    control.allowCandidacy(allowed);
  }
}
