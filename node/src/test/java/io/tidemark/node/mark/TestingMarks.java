package io.tidemark.node.mark;

import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.peer.Peers;

/** Creates the mark service of a testing node. */
public final class TestingMarks {

  private TestingMarks() {}

  public static MarkService of(TestingNode node, Peers peers) {
    return new MarkService(
        new ClientCommands(node.proposer, node.leaderTracker),
        peers,
        node.state,
        node.clock,
        node.context.printing());
  }
}
