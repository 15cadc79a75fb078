package io.tidemark.node.operate.encryption;

import static io.tidemark.node.cluster.peer.FakePeers.N1;

import io.tidemark.core.state.View;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.node.cluster.process.Registration;
import io.tidemark.node.config.NodeLimits;
import io.tidemark.node.log.BatchTimer;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.RecordedFaults;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.support.schedule.TestingScheduler;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A fake log, and the proposer of a process that has registered in it. */
record RegisteredLog(FakeLog log, Proposer proposer, LeaderTracker tracker, TestingTicker ticker)
    implements StateReader {

  static RegisteredLog atLevel(int level) {
    TestingTicker ticker = new TestingTicker();
    FakeLog log = new FakeLog(ticker, "n1");
    Proposer proposer =
        new Proposer(
            log,
            N1,
            new TestingClock(),
            ticker,
            NodeLimits.DEFAULT,
            new RecordedFaults(),
            1,
            BatchTimer.IMMEDIATE);
    new Registration(
            proposer,
            new TestingScheduler(),
            "process",
            new ClusterSecret("ab".repeat(32)),
            () -> CompletableFuture.completedFuture(OptionalInt.of(level)))
        .start()
        .join();
    return new RegisteredLog(
        log, proposer, new LeaderTracker(log, NodeLimits.DEFAULT, ticker), ticker);
  }

  @Override
  public <R> R read(Function<? super View, R> query) {
    return log.store().read(query);
  }
}
