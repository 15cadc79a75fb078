package io.tidemark.node.issue.sequence;

import io.tidemark.core.command.Command;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.layout.TimestampLayout;
import io.tidemark.node.issue.period.PeriodClock;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.sequence.MonotonicRequests.Group;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest.Take;
import io.tidemark.node.service.request.RequestContext;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** How a {@link MonotonicGenerator} asks for the values of its kind. Thread-safe; never blocks. */
sealed interface MonotonicLine {

  Kind kind();

  /** Counts a request. */
  default void requested() {}

  /** Returns the request for the leader, or null if only the log can serve the group. */
  @Nullable Take take(PeriodSpan span, Group group);

  /** Returns why {@link #take} returned null. */
  CounterReason reasonWithoutTake();

  /** Reserves no more than the group needs. */
  CompletableFuture<Proposal> propose(PeriodSpan span, Group group);

  /**
   * A sequence in mode {@code monotonic}.
   *
   * @param covered whether the leader may hold values
   */
  record OfSequence(
      NamespaceRecord namespace, boolean covered, IssuingContext context, BusyCounters busy)
      implements MonotonicLine {

    @Override
    public Kind kind() {
      return Kind.SEQUENCE;
    }

    @Override
    public CounterReason reasonWithoutTake() {
      return CounterReason.RULE;
    }

    @Override
    public void requested() {
      busy.record(namespace.key());
    }

    @Override
    public @Nullable Take take(PeriodSpan span, Group group) {
      return covered
          ? new Take(
              namespace.key(),
              span.label(),
              namespace.generation(),
              span.proposed(),
              group.count(),
              busy.stateOf(namespace.key()) == BusyCounters.State.BUSY)
          : null;
    }

    @Override
    public CompletableFuture<Proposal> propose(PeriodSpan span, Group group) {
      Command command =
          new LineCommand.ReserveRange(
              namespace.name(),
              namespace.generation(),
              span.label(),
              group.fewest(),
              group.count(),
              span.proposed(),
              LineCommand.Route.ANY);
      return context.proposer().propose(command, RequestContext.ofNode(namespace.tenant()));
    }
  }

  /** The kind {@code timestamp}. The clock only sets a floor, so it can't affect the order. */
  record OfTimestamps(NamespaceRecord namespace, IssuingContext context) implements MonotonicLine {

    /** While replicated time stands still, its estimate must not lead the line to the limit. */
    private static final long ESTIMATE_AHEAD_MILLIS_MAX = 20_000;

    @Override
    public Kind kind() {
      return Kind.TIMESTAMP;
    }

    @Override
    public CounterReason reasonWithoutTake() {
      return CounterReason.CLOCK;
    }

    /** While the clock is in doubt, the leader's range may be old, and the log has the time. */
    @Override
    public @Nullable Take take(PeriodSpan span, Group group) {
      return isInDoubt()
          ? null
          : Take.ofTimestamps(namespace.key(), namespace.generation(), group.count(), stamp());
    }

    @Override
    public CompletableFuture<Proposal> propose(PeriodSpan span, Group group) {
      boolean inDoubt = isInDoubt();
      Command command =
          new LineCommand.ReserveTimestamps(
              namespace.name(),
              namespace.generation(),
              stamp(),
              group.count(),
              LineCommand.ReserveTimestamps.NO_END);
      return context
          .proposer()
          .propose(command, RequestContext.ofNode(namespace.tenant()))
          .thenApply(proposal -> {
            if (inDoubt
                && proposal
                    instanceof Proposal.Decided(_, LineOutcome.RangeReserved _, long millis)) {
              context.periodClock().observe(millis);
              context.periodClock().grantedInDoubt();
            }
            return proposal;
          });
    }

    private boolean isInDoubt() {
      PeriodClock clock = context.periodClock();
      return clock.isInDoubt(clock.stampMillis(context.ticker().nanos()));
    }

    /** The majority's time overrules a wall clock that is behind, or far ahead. */
    private long stamp() {
      PeriodClock clock = context.periodClock();
      long majority =
          Math.min(clock.majorityMillis(), clock.sampledMillis() + ESTIMATE_AHEAD_MILLIS_MAX);
      long millis = Math.max(majority, clock.stampMillis(context.ticker().nanos()));
      return TimestampLayout.start(millis, context.quick().next());
    }
  }
}
