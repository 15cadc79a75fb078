package io.tidemark.core.line;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.template.Template;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds back capacity for open transactions, so that a commit never finds its sequence exhausted.
 */
public final class ReservedCapacity {

  private ReservedCapacity() {}

  /**
   * Reserves capacity for the values that a command will take later. Returns a rejection, or null.
   */
  public static @Nullable Rejected reserve(
      Transition transition, NamespaceRecord namespace, LineCommand.ReserveRange later) {
    SequenceRule rule = namespace.rule().sequence();
    if (rule == null) {
      return LineRules.wrongKind(namespace);
    }
    String series = later.details().series();
    Rejected refusal = LineRules.unprintable(transition, namespace.tenant(), namespace.name());
    if (refusal == null) {
      refusal = LineRules.inadmissible(transition, namespace, rule, later, rule.needsDate());
    }
    if (refusal == null) {
      refusal = Lines.seriesRefusal(transition, namespace, series);
    }
    if (refusal != null) {
      return refusal;
    }
    LineKey key = Lines.key(transition.view(), namespace, series, later.label());
    LineRecord line = key == null ? null : LineRules.stored(transition, key, namespace);
    if (later.late()) {
      refusal =
          PeriodRules.refusal(transition, later.label(), namespace, later.period(), true, line);
    }
    if (refusal == null) {
      refusal = DetailRules.outOfOrder(namespace, rule, line, later.details());
    }
    if (refusal != null) {
      return refusal;
    }
    long mark =
        line == null
            ? Lines.firstValue(transition.view(), namespace, later.label(), later.period())
            : line.highWaterMark();
    // The commit may fall in a later period, from which nodes may already be reserving.
    if (key != null && !later.label().equals(PeriodLabel.NONE)) {
      mark = Math.max(mark, highestMark(transition.view(), key, _ -> true));
    }
    String longest = PromisedLengths.longest(transition.view(), namespace, series);
    long left =
        rule.bounded(longest, transition.cluster().epoch()).remainingFrom(mark)
            - Lines.reservedCapacity(transition.view(), namespace, series);
    if (left < later.countMin()) {
      return Rejected.of(
          RejectionReason.SEQUENCE_EXHAUSTED,
          "namespace %s has %d values left that no open transaction waits for, %d were asked for"
              .formatted(namespace.name(), Math.max(0, left), later.countMin()));
    }
    Lines.adjustReservedCapacity(
        transition, namespace.key(), namespace.number(), series, later.countMin());
    return null;
  }

  /**
   * Returns whether a dated transaction can commit after its period has closed. Other modes may
   * have deleted the period's mark by then, and would repeat its numbers.
   */
  public static boolean outlastsPeriod(NamespaceRecord namespace, int featureLevel) {
    return namespace.isGapless() && featureLevel >= FeatureLevel.LATE_COMMITS;
  }

  /** Returns how many values the fullest open line would have left under a new rule. */
  public static long leftUnder(Transition transition, NamespaceRecord stored, NamespaceRule next) {
    SequenceRule rule = next.sequence();
    if (rule == null) {
      return Long.MAX_VALUE; // Other kinds have no capacity to hold back.
    }
    long epoch = transition.cluster().epoch();
    SequenceRule before = stored.sequenceAt(stored.templateVersion());
    SequenceRule bounded = rule.bounded("", epoch);
    if (rule.hasSeriesLines() || (rule.hasSeries() && rule.numbering().maxLength() > 0)) {
      // There may be millions of series, so any reduction waits until no transaction is open.
      boolean reduces =
          IntStream.rangeClosed(1, Template.SERIES_LENGTH_MAX)
              .mapToObj("0"::repeat)
              .anyMatch(series ->
                  rule.bounded(series, epoch).max() < before.bounded(series, epoch).max());
      return reduces ? 0 : Long.MAX_VALUE;
    }
    LineKey first = new LineKey(stored.tenant(), stored.number(), PeriodLabel.NONE);
    if (!rule.resets()) {
      LineRecord line = LineRules.stored(transition, first, stored);
      return bounded.remainingFrom(
          line == null
              ? Lines.firstValue(transition.view(), stored, PeriodLabel.NONE, TimeWindow.EMPTY)
              : line.highWaterMark());
    }
    // A past period that is already full must not block other changes.
    boolean lowered =
        transition.featureLevel() >= FeatureLevel.RULE_CHANGE_CHECKS
            && bounded.max() < before.bounded("", epoch).max();
    boolean anyPeriod = lowered && outlastsPeriod(stored, transition.featureLevel());
    long lateMillis = lowered ? rule.periods().lateMillis() : 0;
    long highest =
        highestMark(
            transition.view(),
            first,
            line ->
                anyPeriod
                    || line.period().endMillis() + lateMillis > transition.replicatedTimeMillis());
    return bounded.remainingFrom(Math.max(rule.start(), highest));
  }

  /** Returns the highest mark among the selected lines of this period and later ones, or 0. */
  private static long highestMark(View view, LineKey from, Predicate<LineRecord> selected) {
    long[] highest = new long[1];
    view.table(LineRecord.TABLE)
        .scanGroup(
            from,
            key ->
                key.tenant().equals(from.tenant())
                    && key.namespaceNumber() == from.namespaceNumber(),
            (_, line) -> {
              if (selected.test(line)) {
                highest[0] = Math.max(highest[0], line.highWaterMark());
              }
              return true;
            });
    return highest[0];
  }
}
