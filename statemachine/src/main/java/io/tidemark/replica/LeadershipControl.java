package io.tidemark.replica;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Keeps a member from leading, without any lock of Ratis. A thread that waits for a disk may hold
 * those indefinitely. Thread-safe.
 */
public final class LeadershipControl {

  private final Map<RaftPeerId, FollowerInfo> followers = new ConcurrentHashMap<>();
  private volatile long silencedTerm = -1;
  private volatile boolean candidacyAllowed = true;

  LeadershipControl() {}

  /** Returns the control of a running server. */
  public static LeadershipControl of(RaftServer.Division division) {
    return PeerRoutes.of(division).leadership();
  }

  /** Returns the last index that a follower has acknowledged to this leader, or -1. */
  public long matchIndex(RaftPeerId follower) {
    FollowerInfo known = followers.get(follower);
    return known == null ? -1 : known.getMatchIndex();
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

  void track(FollowerInfo follower) {
    followers.put(follower.getId(), follower);
  }

  boolean isSilenced(long term) {
    return term == silencedTerm;
  }

  void requireCandidacyAllowed() throws IOException {
    if (!candidacyAllowed) {
      throw new IOException("this member asks for no votes until it applies its log again");
    }
  }
}
