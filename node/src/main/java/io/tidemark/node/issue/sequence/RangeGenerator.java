package io.tidemark.node.issue.sequence;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.config.Limit;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.support.Confirmation;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.RangeHolding;
import io.tidemark.node.issue.support.RangePool;
import io.tidemark.node.issue.support.Replenishment;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.issue.support.SequencePrinter;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Issues a sequence in mode {@code range}, from one active range with the next one prefetched.
 *
 * <ol>
 *   <li>A range is held only after its commit was reported, and issued from only while this node's
 *       {@linkplain Confirmation copy of the rule} is confirmed. It is kept indefinitely, until it
 *       is used up or the rule changes.
 *   <li>Values increase, because a range is requested only after the previous one arrived.
 *   <li>A range whose response was lost is never issued from.
 *   <li>A range of a period is issued from only within that period, and printed with its label.
 * </ol>
 */
public final class RangeGenerator implements IdGenerator {

  private final NamespaceRecord namespace;
  private final SequenceRule rule;
  private final IssuingContext context;
  private final SequencePrinter printer;
  private final Demand demand;
  private final RangeSizing sizing;
  private final AwaitedValues waiting = new AwaitedValues();
  private final Replenishment replenishment;
  private final OpenLines lines;
  private volatile boolean dropped;
  private volatile boolean stale;

  /**
   * Creates a generator without ranges.
   *
   * @param calendar the calendar of the rule
   */
  public RangeGenerator(
      NamespaceRecord namespace,
      SequenceRule rule,
      PeriodCalendar calendar,
      IssuingContext context) {
    this.namespace = namespace;
    this.rule = rule.bounded();
    this.context = context;
    this.printer =
        context
            .printing()
            .of(namespace.tenant(), namespace.name(), rule)
            .datedBy(context.periodClock()::millis, calendar, rule);
    this.demand = new Demand(context.ticker().nanos(), context.limits().get(Limit.DEMAND_MILLIS));
    this.sizing = new RangeSizing(this.rule, demand);
    this.replenishment = new Replenishment(Kind.SEQUENCE, context, this::reserve);
    this.lines =
        new OpenLines(
            calendar,
            context.periodClock()::millis,
            span -> new OpenLine(span, rule.start(), this::seal));
  }

  @Override
  public Kind kind() {
    return Kind.SEQUENCE;
  }

  @Override
  public @Nullable Result<IdText> tryIssue(int count, IdText text) {
    Taken taken = printer.isSlow(count) ? null : take(count);
    return taken == null ? null : print(taken, text);
  }

  @Override
  public Result<List<String>> issue(int count, long deadlineNanos) {
    AwaitedValues.Request request = waiting.begin(count);
    try {
      return replenishment.await(
          () -> attempt(request, deadlineNanos), () -> isBuffered(count), deadlineNanos);
    } finally {
      request.end();
    }
  }

  /** Returns whether this many values are reserved in advance when none are held. */
  private boolean isBuffered(int count) {
    return wanted(lines.current(), new AwaitedValues.Balance(0, 0, 0), context.ticker().nanos())
        >= count;
  }

  /** Returns how many requests are waiting. */
  int waiting() {
    return waiting.requests();
  }

  /** Values that were taken from a line. */
  private record Taken(OpenLine line, List<RangePool.Block> blocks, int count, long nanos) {}

  private @Nullable Taken take(int count) {
    long now = context.ticker().nanos();
    if (!context.confirmation().isLive(now)) {
      return null;
    }
    OpenLine line = lines.current();
    List<RangePool.Block> blocks = line.pool().take(count);
    return blocks == null ? null : new Taken(line, blocks, count, now);
  }

  private Result<IdText> print(Taken taken, IdText text) {
    demand.issued(taken.count());
    if (shouldCheckHoldings(taken)
        && (isShort(taken.line(), taken.nanos()) || isShort(lines.soon(), taken.nanos()))) {
      replenishment.trigger();
    }
    context.metrics().issued(Kind.SEQUENCE, taken.count());
    printer.print(taken.line().period(), taken.blocks(), text);
    return text.success();
  }

  @Override
  public void drop() {
    dropped = true;
    lines.drop();
    replenishment.end();
  }

  @Override
  public long remaining() {
    return lines.remaining();
  }

  @Override
  public boolean isIdle() {
    return remaining() == 0 && !replenishment.isInFlight();
  }

  @Override
  public boolean isStale() {
    return stale;
  }

  @Override
  public boolean isDropped() {
    return dropped;
  }

  /** Issues, or fails if waiting can't help. Returns null if the request should keep waiting. */
  private @Nullable Result<List<String>> attempt(
      AwaitedValues.Request request, long deadlineNanos) {
    Problem unconfirmed = context.confirmation().await(deadlineNanos);
    if (unconfirmed != null) {
      return Result.failure(unconfirmed);
    }
    if (dropped) {
      return Result.failure(ReservationResult.dropped());
    }
    Taken taken = request.serve(() -> take(request.count()));
    if (taken != null) {
      IdText text = new IdText();
      print(taken, text);
      return Result.of(text.ids());
    }
    OpenLine line = lines.current();
    long unreserved = left(line);
    if (replenishment.isInFlight()) {
      return null; // If it is applied but not yet returned, both counts miss its values.
    }
    long left = unreserved + line.pool().remaining();
    return left < request.count() ? Result.failure(exhausted(left, request.count())) : null;
  }

  /** Returns whether to check the remaining holdings after this request. */
  private boolean shouldCheckHoldings(Taken taken) {
    return taken.count() > 1
        || !demand.wasBusy()
        || taken.blocks().getFirst().offset() % RangeSizing.CHECK_INTERVAL == 0
        || !taken.line().pool().isPlenty(RangeSizing.MUCH_LEFT);
  }

  /** Returns whether too little is held of a line that is not exhausted. */
  private boolean isShort(@Nullable OpenLine line, long nowNanos) {
    return line != null
        && line.left(rule, 0) > 0
        && sizing.isShort(line.pool().remaining(), nowNanos);
  }

  /** Returns how many values of the line are unreserved, as far as this node knows. */
  private long left(OpenLine line) {
    LineKey key = new LineKey(namespace.tenant(), namespace.number(), line.label());
    return line.left(rule, context.applied().highWaterMark(key));
  }

  private @Nullable CompletableFuture<ReservationResult> reserve() {
    if (dropped) {
      return CompletableFuture.completedFuture(
          new ReservationResult.Denied(ReservationResult.dropped()));
    }
    long now = context.ticker().nanos();
    OpenLine line = lines.current();
    AwaitedValues.Balance balance = waiting.against(line.pool()::remaining);
    OpenLine next = balance.missing() == 0 ? lines.soon() : null;
    if (next != null && !next.isRefused() && next.pool().remaining() == 0) {
      long prepared = wanted(next, new AwaitedValues.Balance(0, 0, 0), now);
      if (prepared > 0) {
        return reserve(next, 1, prepared, now);
      }
    }
    long wanted = wanted(line, balance, now);
    return wanted == 0
        ? null
        : reserve(line, Math.clamp(balance.fewestMissing(), 1, wanted), wanted, now);
  }

  private long wanted(OpenLine line, AwaitedValues.Balance balance, long nowNanos) {
    long left = left(line);
    return left == 0 ? 0 : sizing.wanted(balance, left, nowNanos);
  }

  /**
   * Proposes a reservation.
   *
   * @param countMin if fewer values are left, none are reserved: they would be useless here, but
   *     another node may need them
   */
  private CompletableFuture<ReservationResult> reserve(
      OpenLine line, long countMin, long wanted, long nowNanos) {
    demand.reserved(nowNanos);
    Command command =
        new LineCommand.ReserveRange(
            namespace.name(),
            namespace.generation(),
            line.label(),
            countMin,
            wanted,
            line.span().proposed(),
            /* late= */ false,
            DocumentDetails.NONE);
    return context
        .proposer()
        .propose(command, RequestContext.ofNode(namespace.tenant()))
        .thenApply(proposal -> {
          ReservationResult.countIfLost(context, proposal, wanted);
          return conclude(proposal, line, countMin);
        });
  }

  private ReservationResult conclude(Proposal proposal, OpenLine line, long countMin) {
    if (proposal instanceof Proposal.Decided(_, LineOutcome.RangeReserved reserved, long time)) {
      context.periodClock().observe(time); // No ID is dated before its reservation.
      line.granted(reserved.period());
      line.usedUpTo(reserved.range().end());
      line.pool()
          .add(new RangeHolding(reserved.range(), reserved.namespaceNumber(), reserved.label()));
      return new ReservationResult.Held();
    }
    stale |= ReservationResult.isStale(proposal);
    if (ReservationResult.isRefusedFor(RejectionReason.SEQUENCE_EXHAUSTED, proposal)) {
      line.hasFewerThan(countMin);
      return new ReservationResult
          .Held(); // Waiting requests check the current line themselves; it may be another.
    }
    if (ReservationResult.isOutsidePeriod(proposal, context.periodClock())
        && lines.current() != line) {
      return new ReservationResult
          .Held(); // The period ended in flight; retry on the next period's line.
    }
    if (proposal instanceof Proposal.Decided && lines.current() != line) {
      line.refused(); // Retry when its period begins. The current line is unaffected.
      return new ReservationResult.Held();
    }
    return ReservationResult.without(proposal);
  }

  private Problem exhausted(long left, int count) {
    return ReservationResult.exhausted(namespace.name(), rule, left, count);
  }

  /** Records where issuing stopped; the rest of the range is burned. Best effort. */
  private void seal(RangeHolding holding, long taken) {
    context.metrics().skipped(SkipCause.DROPPED, holding.range().count() - taken);
    Command seal =
        new LineCommand.SealRange(
            holding.namespaceNumber(),
            holding.label(),
            holding.range().first(),
            holding.range().valueAt(taken));
    var _ = context.proposer().propose(seal, RequestContext.ofNode(namespace.tenant()));
  }
}
