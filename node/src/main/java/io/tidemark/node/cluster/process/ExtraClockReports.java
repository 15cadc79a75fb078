package io.tidemark.node.cluster.process;

import io.tidemark.clock.Ticker;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MembershipChanger;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Advances replicated time for the two events that are recorded without a command of their own: the
 * expiry of a transaction, and a membership change. Otherwise it writes nothing.
 */
public final class ExtraClockReports {

  private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(15);

  /** How long a membership change waits for the preceding report. */
  private static final long WAIT_MILLIS_MAX = 1_000;

  private static final long NOTHING_DUE = -1;

  private final NodeName self;
  private final Proposer proposer;
  private final StateReader state;
  private final BooleanSupplier isLeader;
  private final Ticker ticker;
  private final AtomicInteger changesRunning = new AtomicInteger();

  // Used only by the polling thread.
  private CompletableFuture<?> lastReport = CompletableFuture.completedFuture(null);
  private long lastNanos;
  private long lastDeadline = NOTHING_DUE;
  private long pauseNanos = PAUSE_NANOS_MIN;

  /**
   * Creates the reporter of one node.
   *
   * @param isLeader whether this node is the leader; only the leader reports for expiries
   */
  public ExtraClockReports(
      NodeName self,
      Proposer proposer,
      StateReader state,
      BooleanSupplier isLeader,
      Ticker ticker) {
    this.self = self;
    this.proposer = proposer;
    this.state = state;
    this.isLeader = isLeader;
    this.ticker = ticker;
    this.lastNanos = ticker.nanos() - PAUSE_NANOS_MIN;
  }

  /** Wraps membership changes so that replicated time is current before and during each one. */
  public MembershipChanger around(MembershipChanger roster) {
    return (change, timeoutMillis) -> {
      // A report that arrived after this node's removal would halt it before it has responded.
      int running = change.node().equals(self) ? 0 : 1;
      changesRunning.addAndGet(running);
      return report()
          .thenRun(() -> {})
          .completeOnTimeout(null, WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
          .thenComposeAsync(_ -> roster.change(change, timeoutMillis), Thread::startVirtualThread)
          .whenComplete((_, _) -> changesRunning.addAndGet(-running));
    };
  }

  /**
   * Sends a report if one is needed. Called at short intervals, by one thread at a time.
   *
   * @param majorityMillis this node's estimate of the majority's time
   */
  public void poll(long majorityMillis) {
    long now = ticker.nanos();
    if (!lastReport.isDone() || now - lastNanos < PAUSE_NANOS_MIN) {
      return;
    }
    if (changesRunning.get() == 0) {
      long deadline =
          isLeader.getAsBoolean() ? state.read(view -> overdue(view, majorityMillis)) : NOTHING_DUE;
      // If the last report left the same transaction open, the clocks disagree: back off.
      boolean repeated = deadline == lastDeadline;
      if (deadline == NOTHING_DUE || (repeated && now - lastNanos < pauseNanos)) {
        return;
      }
      pauseNanos = repeated ? Math.min(2 * pauseNanos, PAUSE_NANOS_MAX) : PAUSE_NANOS_MIN;
      lastDeadline = deadline;
    }
    lastNanos = now;
    lastReport = report();
  }

  private CompletableFuture<Proposal> report() {
    return proposer.propose(new IncarnationCommand.ReportClock(), RequestContext.ofNode());
  }

  /** Returns the earliest deadline of an open transaction, if it has passed. */
  private static long overdue(View view, long majorityMillis) {
    long ahead = Math.max(0, majorityMillis - view.cluster().replicatedTimeMillis());
    long served = AgeRecord.servedMillis(view) + ahead;
    long[] deadline = {NOTHING_DUE};
    view.table(TransactionDeadline.TABLE)
        .scanUnordered(
            TransactionDeadline.first(false),
            null,
            key -> !key.over(),
            (first, _) -> {
              if (first.endMillis() <= served) {
                deadline[0] = first.endMillis();
              }
              return false;
            });
    return deadline[0];
  }
}
