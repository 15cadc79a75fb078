package io.tidemark.replica.ratis;

import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits entries with the call that Ratis makes for a heartbeat, which is not public. */
final class FollowerLog implements KnownCommits.Log {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerLog.class);

  private final RaftServer.Division division;
  private final AcknowledgementGuard guard;
  private final Object state;

  FollowerLog(RaftServer.Division division, AcknowledgementGuard guard) {
    this.division = division;
    this.guard = guard;
    this.state = RatisInternals.read(RatisInternals.DIVISION_STATE, division);
  }

  @Override
  public long commitIndex() {
    return division.getRaftLog().getLastCommittedIndex();
  }

  @Override
  public long flushIndex() {
    return division.getRaftLog().getFlushIndex();
  }

  @Override
  public void commitIfPresent(long term, long index) {
    try {
      var _ = guard.runExclusively(() -> commit(term, index));
    } catch (IOException | RuntimeException e) {
      LOG.debug("the commit of entry {} is left to the leader's next message", index, e);
    }
  }

  /** No append or snapshot may change the log meanwhile. */
  private boolean commit(long term, long index) throws IOException {
    if (division.getInfo().isLeader()
        || !TermIndex.valueOf(term, index).equals(division.getRaftLog().getTermIndex(index))) {
      return false;
    }
    try {
      return (Boolean) RatisInternals.UPDATE_COMMIT_INDEX.invoke(state, index, term, false);
    } catch (ReflectiveOperationException e) {
      throw new IOException(e);
    }
  }
}
