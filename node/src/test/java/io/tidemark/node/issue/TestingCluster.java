package io.tidemark.node.issue;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.incarnation.IncarnationOutcome;
import io.tidemark.core.state.TimeStepRecord;
import io.tidemark.core.time.TimeCommand;
import io.tidemark.node.config.Limit;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import java.util.List;

/** Three voters that share a log; each has a wall clock of its own. */
public final class TestingCluster {

  public final TestingTicker ticker = new TestingTicker();
  public final List<TestingNode> nodes;

  public TestingCluster() {
    FakeLog log = new FakeLog(ticker, "n1", "n2", "n3");
    TestingNode first = new TestingNode("n1", log, ticker, new TestingClock());
    nodes = List.of(first, first.sibling("n2"), first.sibling("n3"));
    reportClocks();
  }

  public TestingNode node(int number) {
    return nodes.get(number - 1);
  }

  /** Advances every clock, and reports the readings as idle nodes do. */
  public void passMillis(long millis) {
    ticker.advanceMillis(millis);
    nodes.forEach(node -> node.clock.stepMillis(millis));
    reportClocks();
    if (millis > TimeStepRecord.DEFAULT.limitMillis()) {
      node(1).outcomeOf(new TimeCommand.AcceptStep(node(1).clock.millis()));
      reportClocks();
    }
  }

  public long replicatedMillis() {
    return node(1).log.store().read(view -> view.cluster().replicatedTimeMillis());
  }

  private void reportClocks() {
    for (TestingNode node : nodes) {
      long now = node.clock.millis();
      long last = node.proposer.lastDecidedMillis();
      long begun = now - now % node.limits.get(Limit.CLOCK_REPORT_MILLIS);
      if (!node.log.isReachable() || (last >= begun && last <= now)) {
        continue;
      }
      Outcome outcome = node.outcomeOf(new IncarnationCommand.ReportClock());
      if (!(outcome instanceof IncarnationOutcome.ClockReported)) {
        throw new AssertionError("clock not reported: " + outcome);
      }
    }
    nodes.forEach(node -> node.context.periodClock().sample());
  }
}
