package io.tidemark.node.issue.sequence;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.sequence.MonotonicRequests.Assigned;
import io.tidemark.node.issue.sequence.MonotonicRequests.AsyncRequest;
import io.tidemark.node.issue.sequence.MonotonicRequests.Group;
import io.tidemark.node.issue.sequence.MonotonicRequests.PendingRequest;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.Replenishment;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.CounterRequest.Take;
import io.tidemark.node.log.counter.CounterValues;
import io.tidemark.node.log.counter.OrderedCounters;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Issues a {@linkplain BusyCounters busy} sequence in mode {@code monotonic}, or the kind {@code
 * timestamp}. Requests that arrive together share one reservation. It comes from the {@linkplain
 * OrderedCounters leader's memory}, or else from the log.
 *
 * <ol>
 *   <li>A request gets values only from a reservation that began after its arrival. Both kinds are
 *       linearizable, so an ID requested after another was received is larger, on any node.
 *   <li>At most one reservation is in flight.
 *   <li>Requests usually wait without a thread ({@link #join}). They are completed once the next
 *       reservation is in flight. Anything unusual falls back to {@link #issue}.
 * </ol>
 */
public final class MonotonicGenerator implements IdGenerator {

  /** How long after the leader has declined the log is used without asking it. */
  private static final long DECLINED_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final NamespaceRecord namespace;
  private final SequenceRule rule;
  private final PeriodCalendar calendar;
  private final IssuingContext context;
  private final SequencePrinter printer;
  private final Replenishment replenishment;
  private final MonotonicRequests requests;
  private final MonotonicLine line;

  private volatile boolean dropped;
  private volatile boolean stale;
  private volatile long askLeaderFromNanos;
  private volatile CounterReason declinedFor = CounterReason.NO_RESPONSE;

  /** The last line known to be exhausted. An exhausted line stays exhausted. */
  private volatile @Nullable PeriodLabel usedUp;

  /**
   * Creates a generator without waiting requests.
   *
   * @param calendar the calendar of the rule
   */
  public MonotonicGenerator(
      NamespaceRecord namespace,
      SequenceRule rule,
      PeriodCalendar calendar,
      IssuingContext context,
      BusyCounters busy) {
    this(
        namespace,
        rule,
        calendar,
        context,
        new MonotonicLine.OfSequence(namespace, OrderedCounters.cover(rule), context, busy));
  }

  /** Creates a generator of timestamps, which are assigned and printed like plain numbers. */
  public static MonotonicGenerator ofTimestamps(NamespaceRecord namespace, IssuingContext context) {
    SequenceRule plain = SequenceRule.DEFAULT;
    return new MonotonicGenerator(
        namespace,
        plain,
        PeriodCalendar.of(plain).orElseThrow(),
        context,
        new MonotonicLine.OfTimestamps(namespace, context));
  }

  private MonotonicGenerator(
      NamespaceRecord namespace,
      SequenceRule rule,
      PeriodCalendar calendar,
      IssuingContext context,
      MonotonicLine line) {
    this.line = line;
    this.namespace = namespace;
    this.rule = rule.bounded();

    this.calendar = calendar;
    this.context = context;
    this.printer =
        context
            .printing()
            .of(namespace.tenant(), namespace.name(), rule)
            .datedBy(context.periodClock()::millis, calendar, rule);
    this.askLeaderFromNanos = context.ticker().nanos();
    this.requests = new MonotonicRequests(namespace.name(), this.rule);
    this.replenishment =
        new Replenishment(line.kind(), context, this::reserve, this::completeJoined);
  }

  @Override
  public Kind kind() {
    return line.kind();
  }

  /** Returns null, because this mode never holds values. */
  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    return null;
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    if (isUsedUp()) {
      return Result.failure(ReservationResult.exhausted(namespace.name(), rule, 0, count));
    }
    line.requested();
    PendingRequest request = new PendingRequest(count);
    requests.add(request);
    Result<List<String>> result =
        replenishment.await(() -> resultOf(request), () -> false, deadlineNanos);
    if (result instanceof Result.Failure) {
      requests.giveUp(request);
      Result<List<String>> late = resultOf(request);
      return late != null ? late : result;
    }
    return result;
  }

  @Override
  public @Nullable CompletableFuture<@Nullable Consumer<IdText>> join(int count) {
    if (dropped || isUsedUp()) {
      return null;
    }
    line.requested();
    AsyncRequest request = new AsyncRequest(count, context.ticker().nanos());
    requests.add(request);
    if (!replenishment.recheckIfInFlight()) {
      reserveFor(request);
    }
    return request.ids;
  }

  /**
   * Starts a reservation. If none starts, completes the request with null so that it isn't
   * stranded.
   */
  private void reserveFor(AsyncRequest request) {
    replenishment.trigger();
    if (!replenishment.isInFlight() && requests.withdraw(request)) {
      request.ids.complete(null);
    }
  }

  @Override
  public void drop() {
    dropped = true;
    replenishment.end();
  }

  @Override
  public Wait waitsFor() {
    return Wait.LEADER;
  }

  @Override
  public long remaining() {
    return 0;
  }

  @Override
  public boolean isIdle() {
    return !replenishment.isInFlight();
  }

  @Override
  public boolean isStale() {
    return stale;
  }

  @Override
  public boolean isDropped() {
    return dropped;
  }

  /** Returns how many requests wait for the next reservation. */
  int waiting() {
    return requests.waiting();
  }

  private @Nullable Result<List<String>> resultOf(PendingRequest request) {
    return switch (requests.resultOf(request)) {
      case null -> dropped ? Result.failure(ReservationResult.dropped()) : null;
      case Result.Failure<Assigned>(Problem problem) -> Result.failure(problem);
      case Result.Success<Assigned>(Assigned dealt) -> {
        context.metrics().issued(line.kind(), dealt.count());
        IdText text = new IdText();
        dealt.print(printer, text);
        yield Result.of(text.ids());
      }
    };
  }

  private boolean isUsedUp() {
    return usedUp != null && present().label().equals(usedUp);
  }

  /**
   * Returns the period at replicated time. Periods start slightly late, because replicated time
   * lags, but in log order: no node prints an ID of a period after another node printed one of the
   * next.
   */
  private PeriodSpan present() {
    return calendar.at(context.periodClock().replicatedMillis());
  }

  /**
   * Completes the asynchronous requests that have a result. If no reservation is in flight, the
   * others fall back to the blocking path.
   */
  private void completeJoined() {
    requests.takeSettled(() -> dropped || !replenishment.isInFlight()).forEach(this::complete);
  }

  private void complete(AsyncRequest joined) {
    if (!(requests.resultOf(joined) instanceof Result.Success<Assigned>(Assigned dealt))) {
      joined.ids.complete(null);
    } else if (joined.ids.complete(text -> dealt.print(printer, text))) {
      context.metrics().issued(line.kind(), dealt.count());
      context.metrics().waited(line.kind(), context.ticker().nanos() - joined.begunNanos);
    }
  }

  private @Nullable CompletableFuture<ReservationResult> reserve() {
    Group group = requests.takeGroup();
    if (group == null) {
      return null;
    }
    PeriodSpan span = present();
    if (context.ticker().nanos() - askLeaderFromNanos < 0) {
      return propose(span, group, declinedFor);
    }
    Take take = line.take(span, group);
    if (take == null) {
      return propose(span, group, line.reasonWithoutTake());
    }
    return context
        .counters()
        .submit(take)
        .thenCompose(response -> {
          if (response.values().isEmpty()) {
            declinedFor = response.reason();
            askLeaderFromNanos = context.ticker().nanos() + DECLINED_NANOS;
            if (response.reason() == CounterReason.NO_RESPONSE) {
              skipped(SkipCause.LOST_RESPONSE, group.count());
            }
            return propose(span, group, response.reason());
          }
          CounterValues values = response.values().get();
          return CompletableFuture.completedFuture(
              assign(span, group, values.range(), values.replicatedMillis(), response.reason()));
        });
  }

  private CompletableFuture<ReservationResult> propose(
      PeriodSpan span, Group group, CounterReason reason) {
    return line.propose(span, group).thenApply(proposal -> conclude(proposal, span, group, reason));
  }

  /** Timestamps have gaps anyway. */
  private void skipped(SkipCause cause, long values) {
    if (values > 0 && line.kind() == Kind.SEQUENCE) {
      context.metrics().skipped(cause, values);
    }
  }

  private ReservationResult assign(
      PeriodSpan span, Group group, IdRange range, long replicatedMillis, CounterReason reason) {
    context.periodClock().observe(replicatedMillis); // No ID is dated before its reservation.
    if (rule.remainingFrom(range.end()) == 0) {
      usedUp = span.label();
    }
    context.metrics().counterServed(reason, group.requests().size());
    skipped(SkipCause.DROPPED, requests.assign(group, span, range));
    return new ReservationResult.Held();
  }

  private ReservationResult conclude(
      Proposal proposal, PeriodSpan span, Group group, CounterReason reason) {
    if (proposal instanceof Proposal.Decided(_, LineOutcome.RangeReserved reserved, long time)) {
      return assign(span, group, reserved.range(), time, reason);
    }
    if (ReservationResult.isOutsidePeriod(proposal, context.periodClock())
        && !present().label().equals(span.label())) {
      requests.putBack(group);
      // The period ended in flight; retry on the next period's line.
      return new ReservationResult.Held();
    }
    if (proposal instanceof Proposal.Decided(_, Outcome.Rejected rejected, _)
        && rejected.reason() == RejectionReason.SEQUENCE_EXHAUSTED) {
      // This affects only this group; a smaller request may still succeed.
      if (group.fewest() == 1) {
        usedUp = span.label();
      }
      requests.deny(group, Problem.of(rejected));
      return new ReservationResult.Held();
    }
    if (proposal instanceof Proposal.Unknown) {
      skipped(SkipCause.LOST_RESPONSE, group.count());
    }
    stale |= ReservationResult.isStale(proposal);
    requests.putBack(group);
    return ReservationResult.without(proposal);
  }
}
