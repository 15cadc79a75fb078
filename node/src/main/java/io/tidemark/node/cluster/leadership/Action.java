package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.List;

/** What the {@link LeadershipPolicy} tells a leader to do. */
sealed interface Action {

  record Stay() implements Action {}

  /**
   * Asks these voters for their status, and tests the archive on them and on the leader.
   *
   * @param repeated whether they have just passed the same probe
   */
  record Probe(Reason reason, List<NodeName> voters, boolean repeated) implements Action {}

  /** The leader accepts no entries until the successor has taken over, or the time is up. */
  record Transfer(Reason reason, NodeName successor, long timeoutMillis) implements Action {}

  /**
   * Stops contacting the followers, so that they hold an election.
   *
   * @param continued whether this continues a move that has already begun
   */
  record Resign(Reason reason, boolean continued) implements Action {}
}
