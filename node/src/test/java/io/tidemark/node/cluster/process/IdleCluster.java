package io.tidemark.node.cluster.process;

import io.tidemark.core.state.View;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Three voters that send no periodic clock reports. The entries of n1 carry the clocks. */
public final class IdleCluster implements StateReader {

  public final TestingTicker ticker = new TestingTicker();
  public final TestingNode n1 =
      new TestingNode("n1", new FakeLog(ticker, "n1", "n2", "n3"), ticker, new TestingClock());
  public final List<TestingNode> nodes = List.of(n1, n1.sibling("n2"), n1.sibling("n3"));
  public final VoterClocks clocks =
      new VoterClocks(new NodeName("n1"), _ -> readClocks(), Optional::empty, n1.clock, ticker);
  public final Proposer proposer =
      new Proposer(
          new ClockCarryingLog(n1.log, clocks, new ClockJumps(n1.clock, ticker), ticker),
          new NodeName("n1"),
          n1.clock,
          ticker,
          n1.limits,
          n1.faults,
          500_000,
          BatchTimer.IMMEDIATE);

  public IdleCluster() {
    proposer.register(n1.proposer.incarnation());
  }

  private Map<NodeName, CompletableFuture<Long>> readClocks() {
    Map<NodeName, CompletableFuture<Long>> read = new HashMap<>();
    for (int i = 0; i < nodes.size(); i++) {
      read.put(
          new NodeName("n" + (i + 1)),
          CompletableFuture.completedFuture(nodes.get(i).clock.millis()));
    }
    return read;
  }

  /** Advances time on every node, without a log entry. */
  public void passMillis(long millis) {
    ticker.advanceMillis(millis);
    nodes.forEach(node -> node.clock.stepMillis(millis));
  }

  /** The index of the last log entry. */
  public long index() {
    return read(view -> view.cluster().applied().index());
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return n1.log.store().read(query);
  }
}
