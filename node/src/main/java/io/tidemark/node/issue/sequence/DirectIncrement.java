package io.tidemark.node.issue.sequence;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.RangePool;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.Undecided;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One request for values of a quiet {@code monotonic} sequence. It is a command of its own, which
 * shares a log entry with those of other counters, and nothing is kept for the counter afterwards.
 *
 * <ol>
 *   <li>It reserves exactly what is asked. After a lost reply it repeats the command with the same
 *       nonce, and gets the same values unless another request has overtaken it.
 *   <li>Usually no thread waits ({@link #join}). Anything but a success continues in {@link
 *       #issue}.
 * </ol>
 *
 * <p>Used by one thread at a time.
 */
public final class DirectIncrement implements IdGenerator {

  private static final long RETRY_NANOS = 20_000_000;

  private static final Problem BEHIND_OTHERS =
      Problem.unavailable(
          Problem.Code.OVERLOADED,
          Undecided.overload("the request's deadline passed while it waited behind others"));

  private final NamespaceKey key;
  private final long generation;
  private final NamespaceRule rule;
  private final PeriodCalendar calendar;
  private final IssuingContext context;
  private final BusyCounters busy;

  /** The command that creates the namespace, and its caller; null if it exists. */
  private @Nullable Creation creation;

  private @Nullable Attempt attempt;
  private long nonce;
  private long decidedBeforeMillis;
  private boolean stale;
  private boolean redirected;

  private record Creation(NamespaceCommand.PutNamespace put, RequestContext by) {}

  private record Attempt(PeriodSpan span, long begunNanos, CompletableFuture<Proposal> result) {}

  /**
   * @param calendar the calendar of the rule
   */
  public DirectIncrement(
      NamespaceKey key,
      long generation,
      NamespaceRule rule,
      PeriodCalendar calendar,
      IssuingContext context,
      BusyCounters busy) {
    this.key = key;
    this.generation = generation;
    this.rule = rule;
    this.calendar = calendar;
    this.context = context;
    this.busy = busy;
  }

  /** Returns a request that also creates its namespace, a sequence that never resets. */
  public static DirectIncrement creating(
      NamespaceCommand.PutNamespace put,
      RequestContext by,
      IssuingContext context,
      BusyCounters busy) {
    PeriodCalendar calendar =
        PeriodCalendar.of(Objects.requireNonNull(put.rule().sequence())).orElseThrow();
    var increment =
        new DirectIncrement(
            new NamespaceKey(by.tenant(), put.namespace()), 0, put.rule(), calendar, context, busy);
    increment.creation = new Creation(put, by);
    return increment;
  }

  @Override
  public Kind kind() {
    return Kind.SEQUENCE;
  }

  /** Returns null, because nothing is held. */
  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    return null;
  }

  @Override
  public @Nullable CompletableFuture<@Nullable Consumer<IdText>> join(int count) {
    if (context.leaderTracker().isLost()) {
      return null;
    }
    Attempt first = propose(count);
    return first.result().thenApply(proposal -> writerOf(first, proposal));
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    LeaderTracker leader = context.leaderTracker();
    Problem failure = null;
    while (attempt != null || (!leader.isLost() && leader.millisUntil(deadlineNanos) > 0)) {
      Attempt current = attempt == null ? propose(count) : attempt;
      attempt = null;
      Proposal proposal = leader.awaitUntil(current.result(), deadlineNanos);
      ReservationResult.countIfLost(context, proposal, count);
      if (proposal == null) {
        break;
      }
      Consumer<IdText> writer = writerOf(current, proposal);
      if (writer != null) {
        IdText text = new IdText();
        writer.accept(text);
        return Result.of(text.ids());
      }
      context
          .metrics()
          .replenished(Kind.SEQUENCE, context.ticker().nanos() - current.begunNanos(), false);
      switch (ReservationResult.without(proposal)) {
        case ReservationResult.Failed(Problem problem) -> {
          failure = problem;
          context.ticker().park(RETRY_NANOS);
        }
        case ReservationResult.Denied(Problem problem) -> {
          if (!hasPeriodEnded(current, proposal)) {
            return denied(proposal, problem);
          }
        }
        case ReservationResult.Held _ -> throw new IllegalStateException("nothing is held");
      }
    }
    return Result.failure(
        failure == null && isBehindOthers()
            ? BEHIND_OTHERS
            : ReservationResult.gaveUp(context, failure));
  }

  /** Returns whether the log has gone on deciding commands while this one waited. */
  private boolean isBehindOthers() {
    return !context.leaderTracker().isLost()
        && context.proposer().lastDecidedMillis() != decidedBeforeMillis;
  }

  private boolean hasPeriodEnded(Attempt failed, Proposal proposal) {
    return ReservationResult.isOutsidePeriod(proposal, context.periodClock())
        && !present().label().equals(failed.span().label());
  }

  private Result<List<String>> denied(Proposal proposal, Problem problem) {
    stale = ReservationResult.isStale(proposal);
    redirected = ReservationResult.isRefusedFor(RejectionReason.HELD_BY_LEADER, proposal);
    if (redirected) {
      busy.heldByLeader(key);
    } else if (problem.code() == Problem.Code.CLOCK_OUT_OF_BOUNDS) {
      context.metrics().clockRefused(Kind.SEQUENCE);
    }
    return Result.failure(problem);
  }

  private Attempt propose(int count) {
    long now = context.ticker().nanos();
    if (nonce == 0) {
      busy.record(key);
      decidedBeforeMillis = context.proposer().lastDecidedMillis();
      nonce = context.proposer().unrepeatableNonce(now);
    }
    PeriodSpan span = present();
    Command command =
        creation == null
            ? new LineCommand.ReserveRange(
                key.name(),
                generation,
                span.label(),
                count,
                count,
                span.proposed(),
                LineCommand.Route.DIRECT)
            : new LineCommand.CreateCounter(creation.put(), count);
    RequestContext by = creation == null ? RequestContext.ofNode(key.tenant()) : creation.by();
    attempt = new Attempt(span, now, context.proposer().propose(command, nonce, by));
    return attempt;
  }

  /** Returns the period at replicated time, as {@link MonotonicGenerator} does. */
  private PeriodSpan present() {
    return sequence().resets()
        ? calendar.at(context.periodClock().replicatedMillis())
        : PeriodSpan.ENDLESS;
  }

  /** Returns a writer of the IDs that were reserved, or null. */
  private @Nullable Consumer<IdText> writerOf(Attempt decided, Proposal proposal) {
    if (!(proposal
        instanceof Proposal.Decided(_, LineOutcome.RangeReserved reserved, long millis))) {
      return null;
    }
    context.periodClock().observe(millis); // No ID is dated before its reservation.
    int count = (int) reserved.range().count();
    long nanos = context.ticker().nanos() - decided.begunNanos();
    context.metrics().replenished(Kind.SEQUENCE, nanos, true);
    context.metrics().waited(Kind.SEQUENCE, nanos);
    context.metrics().issued(Kind.SEQUENCE, count);
    context
        .metrics()
        .counterServed(
            OrderedCounters.cover(sequence()) ? CounterReason.QUIET : CounterReason.RULE, 1);
    return text ->
        context
            .printing()
            .of(key.tenant(), key.name(), sequence())
            .datedBy(context.periodClock()::millis, calendar, sequence())
            .print(
                decided.span().period(),
                List.of(new RangePool.Block(reserved.range(), 0, count)),
                text);
  }

  private SequenceRule sequence() {
    return Objects.requireNonNull(rule.sequence());
  }

  @Override
  public Wait waitsFor() {
    return Wait.LOG;
  }

  @Override
  public long remaining() {
    return 0;
  }

  @Override
  public boolean isStale() {
    return stale;
  }

  /** Returns whether the request must go to the leader instead. */
  @Override
  public boolean isDropped() {
    return redirected;
  }
}
