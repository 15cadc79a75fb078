package io.tidemark.node.namespace.mark;

import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.counter.OrderedCounters;

/** Creates the services for marks and holds of a testing node. */
public final class TestingMarks {

  private TestingMarks() {}

  public static MarkService of(TestingNode node, Peers peers) {
    return of(node, peers, node.context.counters());
  }

  static MarkService of(TestingNode node, Peers peers, OrderedCounters counters) {
    return new MarkService(
        commands(node),
        peers,
        node.state,
        new LeaderRanges(counters, node.leaderTracker, node.state),
        node.context.shares(),
        node.context.disk(),
        node.clock,
        node.context.printing());
  }

  static HoldService holdsOf(TestingNode node, OrderedCounters counters) {
    return new HoldService(
        commands(node),
        new FakePeers(),
        node.state,
        new LeaderRanges(counters, node.leaderTracker, node.state),
        node.clock,
        node.context.printing());
  }

  private static ClientCommands commands(TestingNode node) {
    return new ClientCommands(node.proposer, node.leaderTracker, node.state);
  }
}
