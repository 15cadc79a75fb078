package io.tidemark.node.cluster.watch;

import io.tidemark.clock.Ticker;
import io.tidemark.core.event.EventCommand.RecordLeader;
import io.tidemark.core.event.EventOutcome;
import io.tidemark.core.event.LeaderRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Proposer;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link LeaderHistory} to the audit log, in order, while this member leads. That
 * includes predecessors that led too briefly to record themselves. Thread-safe.
 */
public final class LeaderAudit {

  static final long RETRY_MILLIS = 1_000;

  private final LeaderHistory history;
  private final StateReader state;
  private final BooleanSupplier leads;
  private final Ticker ticker;
  private volatile @Nullable Proposer proposer;
  private volatile boolean inFlight;
  private volatile long notBeforeNanos;

  public LeaderAudit(
      LeaderHistory history, StateReader state, BooleanSupplier leads, Ticker ticker) {
    this.history = history;
    this.state = state;
    this.leads = leads;
    this.ticker = ticker;
    this.notBeforeNanos = ticker.nanos();
  }

  /** Allows proposals, once the process is registered. */
  public void proposeWith(Proposer registered) {
    proposer = registered;
  }

  /** Proposes the next change, if any. Call it at short intervals, from one thread. */
  public void poll() {
    Proposer registered = proposer;
    if (registered == null || inFlight || history.oldestUnrecorded() == null) {
      return;
    }
    if (state.read(view -> view.cluster().featureLevel()) < FeatureLevel.LEADER_EVENTS) {
      history.forgetEarlier(); // Their events would have the time of the upgrade.
      return;
    }
    history.forgetThrough(state.read(LeaderRecord::termOf));
    RecordLeader change = history.oldestUnrecorded();
    if (change != null && leads.getAsBoolean() && ticker.nanos() - notBeforeNanos >= 0) {
      var proposal = registered.propose(change, RequestContext.ofNode());
      inFlight = true;
      var _ = proposal.whenComplete((result, _) -> conclude(result));
    }
  }

  private void conclude(@Nullable Proposal result) {
    if (!(result instanceof Proposal.Decided(_, EventOutcome.Recorded _, _))) {
      notBeforeNanos = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS);
    }
    inFlight = false;
  }
}
