package io.tidemark.node.mark;

import io.tidemark.core.state.View;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.peer.Peers;
import java.util.function.Function;

/** Creates the mark service of a testing node. */
public final class TestingMarks {

  private TestingMarks() {}

  public static MarkService of(TestingNode node, Peers peers) {
    StateReader state =
        new StateReader() {
          @Override
          public <R> R read(Function<? super View, R> query) {
            return node.log.store().read(query);
          }
        };
    return new MarkService(
        new ClientCommands(node.proposer, node.sight),
        peers,
        state,
        new QuorumRead(node.log, node.sight),
        node.sight,
        node.clock,
        node.context.printing());
  }
}
