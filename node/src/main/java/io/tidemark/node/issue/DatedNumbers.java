package io.tidemark.node.issue;

import io.tidemark.core.command.Command;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.line.DetailRules;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.PeriodAdvice;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.SkipCause;
import io.tidemark.node.issue.period.PeriodCalendar;
import io.tidemark.node.issue.period.PeriodSpan;
import io.tidemark.node.issue.period.Placement;
import io.tidemark.node.issue.support.IssuingContext;
import io.tidemark.node.issue.support.ReservationResult;
import io.tidemark.node.issue.support.SequencePrinting;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.Proposal;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.service.DocumentDate;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;
import io.tidemark.template.PrintedId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Issues numbers for requests with a date or a series, unless they are idempotent.
 *
 * <ol>
 *   <li>A date in the current period is served like a request without a date, unless the rule needs
 *       the date itself. If the period has just ended and the numbers belong to the next one, they
 *       are burned.
 *   <li>Numbers of any other period are reserved for that one request, after it arrived, and so
 *       under the current rule. Nothing of a past period is ever held.
 *   <li>The state machine decides whether a past period is still open.
 * </ol>
 *
 * <p>Thread-safe.
 */
public final class DatedNumbers {

  private static final long MINUTE_MILLIS = 60_000;

  private final IssuingContext context;
  private final IdGenerators generators;
  private final Function<NamespaceKey, @Nullable NamespaceRecord> rules;

  DatedNumbers(
      IssuingContext context,
      IdGenerators generators,
      Function<NamespaceKey, @Nullable NamespaceRecord> rules) {
    this.context = context;
    this.generators = generators;
    this.rules = rules;
  }

  /**
   * Issues numbers of the period that contains the date. Blocks.
   *
   * @param date null for the current period
   * @param undated issues as if no date was given
   * @return null if this node doesn't know the namespace or its latest rule
   */
  public @Nullable Result<List<String>> issue(
      NamespaceKey key,
      @Nullable DocumentDate date,
      String series,
      int count,
      Supplier<Result<List<String>>> undated) {
    NamespaceRecord namespace = rules.apply(key);
    if (namespace == null) {
      return null;
    }
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return Result.failure(notASequence(namespace, series));
    }
    if (date != null && namespace.rule().closing().covers(date.day())) {
      // A date in the current period would be served from memory, unseen by the state machine.
      return Result.failure(Problem.of(ClosedBooks.rejection(namespace)));
    }
    if (date != null && rule.periods().reset() == Reset.HOURLY && date.hour().isEmpty()) {
      return Result.failure(
          Problem.refused(
              Problem.Code.WRONG_KIND,
              "the periods of namespace %s are hours; write the date as %sT15"
                  .formatted(namespace.name(), date)));
    }
    return switch (Placement.of(
        namespace, date, series, context.periodClock().replicatedMillis(), false)) {
      case Result.Failure<Placement>(Problem problem) -> Result.failure(problem);
      case Result.Success<Placement>(Placement placement) ->
          issue(namespace, rule, placement, count, undated);
    };
  }

  private @Nullable Result<List<String>> issue(
      NamespaceRecord namespace,
      SequenceRule rule,
      Placement placement,
      int count,
      Supplier<Result<List<String>>> undated) {
    Period period = placement.span().period();
    if (period != null
        && !needsOwnReservation(rule)
        && !rule.printsDocumentDate()
        && period.equals(PeriodCalendar.of(rule).orElseThrow().at(presentMillis(rule)).period())) {
      Result<List<String>> present = undated.get();
      if (!(present instanceof Result.Success<List<String>>(List<String> ids))
          || isOf(period, rule, ids.getFirst())) {
        return present;
      }
      context.metrics().skipped(SkipCause.DROPPED, count);
    }
    return reserve(namespace, rule, placement, count);
  }

  /** Returns whether even a request without a date needs a reservation of its own. */
  static boolean needsOwnReservation(SequenceRule rule) {
    return rule.hasSeries() || rule.numbering().chronological();
  }

  /** Returns the problem for a series or a date in a namespace of another kind. */
  public static Problem notASequence(NamespaceRecord namespace, String series) {
    Outcome.Rejected badSeries = DetailRules.seriesRefusal(namespace, series);
    return badSeries == null ? Placement.withoutPeriods(namespace.name()) : Problem.of(badSeries);
  }

  /** Returns the current time as the generators of the rule's mode see it. */
  private long presentMillis(SequenceRule rule) {
    return rule.mode() == SequenceMode.MONOTONIC
        ? context.periodClock().replicatedMillis()
        : context.periodClock().millis();
  }

  /** Checks one ID; all IDs of a response belong to the same period. */
  private static boolean isOf(Period period, SequenceRule rule, String id) {
    return Optional.ofNullable(rule.compiled())
        .flatMap(template -> template.read(id))
        .flatMap(PrintedId::period)
        .filter(period::equals)
        .isPresent();
  }

  private @Nullable Result<List<String>> reserve(
      NamespaceRecord namespace, SequenceRule rule, Placement placement, int count) {
    PeriodSpan span = placement.span();
    long now = context.periodClock().replicatedMillis();
    Problem mistyped = placement.tooFarAhead(namespace, now);
    if (mistyped != null) {
      return Result.failure(mistyped);
    }
    long endMillis = span.window().endMillis();
    // If reopening the period depends on whether it has a line, the state machine gives the advice.
    boolean skipped = span.window().startMillis() == span.window().endMillis();
    if (!skipped
        && rule.periods().lateMillis() == 0
        && endMillis <= now
        && PeriodAdvice.canReopen(namespace, endMillis, false, now)) {
      return Result.failure(
          Problem.refused(
              Problem.Code.PERIOD_NOT_OPEN,
              "period %s of namespace %s ended at %s, and its rule keeps no period open after its end; %s"
                  .formatted(
                      span.label(),
                      namespace.name(),
                      Instant.ofEpochMilli(endMillis),
                      PeriodAdvice.afterEnd(namespace, endMillis, false, now))));
    }
    Command command = placement.reservation(namespace, count);
    long begun = context.ticker().nanos();
    LeaderTracker leaderTracker = context.leaderTracker();
    Proposal proposal =
        leaderTracker.await(
            context.proposer().attempt(command, RequestContext.ofNode(namespace.tenant())),
            leaderTracker.deadlineNanos());
    ReservationResult.countIfLost(context, proposal, count);
    if (generators.isDropped()) {
      return Result.failure(ReservationResult.dropped());
    }
    if (proposal instanceof Proposal.Decided(_, LineOutcome.RangeReserved reserved, _)) {
      context.metrics().issued(Kind.SEQUENCE, count);
      if (rule.mode() == SequenceMode.MONOTONIC) {
        context.metrics().counterServed(reasonOf(rule), 1);
      }
      context.metrics().committed(Kind.SEQUENCE, context.ticker().nanos() - begun, false);
      SequencePrinting printing = context.printing();
      return Result.of(
          printing.ids(
              namespace,
              reserved.label(),
              reserved.range(),
              printing.epoch().getAsLong(),
              reserved.details()));
    }
    boolean outside =
        !placement.dated() && ReservationResult.isOutsidePeriod(proposal, context.periodClock());
    if (outside
        && Placement.of(
                namespace,
                null,
                placement.details().series(),
                context.periodClock().replicatedMillis(),
                false)
            instanceof Result.Success<Placement>(Placement later)
        && !later.equals(placement)) {
      return reserve(namespace, rule, later, count); // The period or date ended in flight.
    }
    return outside || ReservationResult.isStale(proposal)
        ? null
        : Result.failure(refusal(proposal, span));
  }

  private static CounterReason reasonOf(SequenceRule rule) {
    if (rule.hasSeries()) {
      return CounterReason.SERIES;
    }
    return rule.numbering().chronological() ? CounterReason.RULE : CounterReason.DATE;
  }

  static Problem refusal(Proposal proposal, PeriodSpan span) {
    if (proposal instanceof Proposal.Decided(_, Outcome.Rejected rejected, long replicatedMillis)
        && rejected.reason() == RejectionReason.CLOCK_OUT_OF_BOUNDS) {
      long aheadMillis = span.window().startMillis() - replicatedMillis;
      boolean soon = aheadMillis > 0 && aheadMillis <= MINUTE_MILLIS;
      return new Problem(
          Problem.Code.PERIOD_NOT_OPEN,
          rejected.detail(),
          Problem.Effect.REFUSED,
          soon,
          soon ? (int) (aheadMillis / 1_000) + 1 : 0,
          rejected.faults());
    }
    return switch (ReservationResult.without(proposal)) {
      case ReservationResult.Denied(Problem problem) -> problem;
      case ReservationResult.Failed(Problem problem) -> problem;
      case ReservationResult.Held _ ->
          throw new IllegalStateException("unreachable: nothing is held");
    };
  }
}
