package io.tidemark.replica.ratis;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/**
 * Keeps a member from leading, without any lock of Ratis. A thread that waits for a disk may hold
 * those indefinitely. Thread-safe.
 */
public final class LeadershipControl {

  private final Map<RaftPeerId, PacedAppender> appenders = new ConcurrentHashMap<>();
  private volatile long silencedTerm = -1;
  private volatile boolean candidacyAllowed = true;

  LeadershipControl() {}

  /** Returns the control of a running server. */
  public static LeadershipControl of(RaftServer.Division division) {
    return PeerRoutes.of(division).leadership();
  }

  /** Returns the last index that a follower has acknowledged to this leader, or -1. */
  public long matchIndex(RaftPeerId follower) {
    PacedAppender appender = appenders.get(follower);
    return appender == null ? -1 : appender.getFollower().getMatchIndex();
  }

  /** Returns whether a follower waits for a snapshot or is receiving one. */
  public boolean needsSnapshot(RaftPeerId follower) {
    PacedAppender appender = appenders.get(follower);
    return appender != null && appender.needsSnapshot();
  }

  /** Returns the size of the oldest append that a follower hasn't responded to, or 0. */
  public int unansweredBytes(RaftPeerId follower) {
    PacedAppender appender = appenders.get(follower);
    return appender == null ? 0 : appender.unansweredBytes();
  }

  /**
   * Stops entries and heartbeats for the rest of a term, so that the followers hold an election.
   */
  public void silence(long term) {
    silencedTerm = term;
  }

  /** Sets whether this member may ask for votes. It can always vote for others. */
  public void allowCandidacy(boolean allowed) {
    candidacyAllowed = allowed;
  }

  void track(PacedAppender appender) {
    appenders.put(appender.getFollowerId(), appender);
  }

  void untrack(PacedAppender appender) {
    appenders.remove(appender.getFollowerId(), appender);
  }

  boolean isSilenced(long term) {
    return term == silencedTerm;
  }

  void requireCandidacyAllowed() throws IOException {
    if (!candidacyAllowed) {
      throw new IOException(
          "this member asks for no votes while it can't apply its log, or has just given way");
    }
  }
}
