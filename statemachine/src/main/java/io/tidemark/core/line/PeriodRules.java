package io.tidemark.core.line;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which periods are open for reservations.
 *
 * <ol>
 *   <li>A period's line is open from shortly before the period starts until it ends, in replicated
 *       time. So an ID has the right date if the clocks of a majority are right. For requests that
 *       name the period, it stays open after its end for the rule's current {@code late} duration,
 *       and opens its {@code early} duration before its start.
 *   <li>The first proposer sets the start and end, which must be possible in some time zone. Later
 *       proposers get the stored ones, because their time zone data may differ.
 *   <li>For other requests, only a line in mode {@code range} opens before its period starts.
 *       Periods are consecutive and replicated time never decreases, so in the other modes periods
 *       increase in log order, as values do.
 *   <li>Uniqueness depends only on the line's high-water mark, not on these rules.
 *   <li>When the state is nearly full, a mark is deleted only if its period is closed for every end
 *       time that a proposer could claim. Increasing {@code late} never reopens a period whose mark
 *       may have been deleted.
 *   <li>A gapless line keeps its mark for good. So a dated transaction that it has accepted can
 *       commit however long ago the period ended.
 * </ol>
 */
final class PeriodRules {

  /** How many ranges of closed periods one reservation deletes. */
  static final int SHRUNK_RANGES_MAX = 16;

  private PeriodRules() {}

  /**
   * Returns a rejection if the line is not open now, or null.
   *
   * @param late whether the caller named this period
   * @param stored the line, if it has started
   */
  static @Nullable Rejected refusal(
      Transition transition,
      PeriodLabel label,
      NamespaceRecord namespace,
      TimeWindow proposed,
      boolean late,
      @Nullable LineRecord stored) {
    SequenceRule rule = Objects.requireNonNull(namespace.rule().sequence());
    Rejected invalid = invalid(rule, label, proposed);
    if (invalid != null || !rule.resets()) {
      return invalid;
    }
    long time = transition.replicatedTimeMillis();
    TimeWindow window = stored == null ? proposed : stored.period();
    if (window.endMillis() <= time) {
      return late
          ? overdue(label, window.endMillis(), namespace, stored != null, time)
          : Rejected.of(
              RejectionReason.CLOCK_OUT_OF_BOUNDS,
              "period %s ended at %s, and replicated time is %s; %s; if the request had no date, check the node's clock and time zone data"
                  .formatted(
                      label,
                      at(window.endMillis()),
                      at(time),
                      PeriodAdvice.afterEnd(namespace, window.endMillis(), stored != null, time)));
    }
    long aheadMillisMax =
        Math.max(
            rule.mode() == SequenceMode.RANGE ? LineCommand.PERIOD_AHEAD_MILLIS_MAX : 0,
            late ? rule.numbering().earlyMillis() : 0);
    return window.startMillis() - time > aheadMillisMax
        ? premature(
            time,
            label,
            window,
            rule,
            PeriodAdvice.beforeStart(transition, namespace, window.startMillis()))
        : null;
  }

  /**
   * Like {@link #refusal}, but accepts every period of the past. That is safe for gapless
   * sequences, whose marks are never deleted.
   */
  static @Nullable Rejected refusalOfGapless(
      SequenceRule rule, PeriodLabel label, TimeWindow period, long time) {
    Rejected invalid = invalid(rule, label, period);
    return invalid != null
            || period.endMillis() <= time
            || period.startMillis() - time <= rule.numbering().earlyMillis()
        ? invalid
        : premature(time, label, period, rule, "");
  }

  /** Returns a rejection if the rule has no such period, or null. */
  static @Nullable Rejected invalid(SequenceRule rule, PeriodLabel label, TimeWindow proposed) {
    if (!rule.resets()) {
      return label.equals(PeriodLabel.NONE) && proposed.equals(TimeWindow.EMPTY)
          ? null
          : bad("the namespace never resets, so it has no period %s".formatted(label));
    }
    Optional<Period> period = Period.parse(rule.recurrence(), label.value());
    if (period.isEmpty()) {
      return bad(
          "'%s' is not the label of a period of reset %s".formatted(label, rule.recurrence()));
    }
    if (!rule.prints(period.get())) {
      return Rejected.of(
          RejectionReason.SEQUENCE_EXHAUSTED,
          "the template can't print period %s: its years have two digits, which stand for 2000 to 2099; print the year with four digits"
              .formatted(label));
    }
    if (proposed.startMillis() == proposed.endMillis()
        && period.get().mayBeginAt(proposed.startMillis())) {
      return bad(
          "period %s does not exist in zone %s, whose clocks skip it at %s, as for daylight saving time; use the period before or after it"
              .formatted(label, rule.periods().zone(), at(proposed.startMillis())));
    }
    if (proposed.startMillis() >= proposed.endMillis()
        || !period.get().mayBeginAt(proposed.startMillis())
        || !period.get().mayEndAt(proposed.endMillis())) {
      return bad(
          "period %s lasts from %s to %s in no time zone"
              .formatted(label, at(proposed.startMillis()), at(proposed.endMillis())));
    }
    return null;
  }

  /**
   * Returns a rejection if a period that has ended is no longer open, or null.
   *
   * @param begun whether the period has a line
   */
  private static @Nullable Rejected overdue(
      PeriodLabel label, long endMillis, NamespaceRecord namespace, boolean begun, long time) {
    long lateMillis = namespace.sequenceAt(namespace.templateVersion()).periods().lateMillis();
    if (endMillis + lateMillis <= time) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          "period %s ended at %s%s; %s"
              .formatted(
                  label,
                  at(endMillis),
                  lateMillis == 0 ? "" : " and was kept open until " + at(endMillis + lateMillis),
                  PeriodAdvice.afterEnd(namespace, endMillis, begun, time)));
    }
    if (!begun && endMillis <= namespace.pastUse().closedMillis()) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          "period %s ended at %s, before the rule kept periods open for so long, and no number of it is on record; it stays closed"
              .formatted(label, at(endMillis)));
    }
    return null;
  }

  private static Rejected premature(
      long time, PeriodLabel label, TimeWindow period, SequenceRule rule, String advice) {
    return Rejected.of(
        RejectionReason.CLOCK_OUT_OF_BOUNDS,
        "period %s begins only at %s, and replicated time is %s; use a date in the current period, or send the request again from %s on%s"
            .formatted(
                label,
                at(period.startMillis()),
                at(time),
                at(period.startMillis() - rule.numbering().earlyMillis()),
                advice));
  }

  /**
   * Deletes some range records of the namespace's closed periods. A closed line keeps only its
   * high-water mark.
   */
  static void shrinkClosedBefore(Transition transition, LineKey current, SequenceRule rule) {
    if (current.label().equals(PeriodLabel.NONE)) {
      return;
    }
    View view = transition.view();
    LineKey first = new LineKey(current.tenant(), current.namespaceNumber(), PeriodLabel.NONE);
    List<RangeKey> oldest = new ArrayList<>();
    view.table(RangeRecord.TABLE)
        .scan(
            new RangeKey(first, 0),
            (key, range) ->
                key.line().compareTo(current) < 0
                    && oldest.add(key)
                    && oldest.size() < SHRUNK_RANGES_MAX);
    for (RangeKey key : oldest) {
      LineRecord line = view.table(LineRecord.TABLE).get(key.line());
      if (line == null) {
        throw new BrokenInvariantException(
            "%s has ranges on record, but its high-water mark is missing".formatted(key.line()));
      }
      if (line.period().endMillis() + rule.periods().lateMillis()
          > transition.replicatedTimeMillis()) {
        return;
      }
      transition.delete(RangeRecord.TABLE, key);
      transition.put(LineRecord.TABLE, key.line(), line.withRangesKept(line.rangesKept() - 1));
    }
  }

  /**
   * Returns the namespace's oldest line if it can be deleted, or null. Every end that a proposer
   * could claim for its period must be in the past, so that the line can't reopen without its mark.
   * A {@code gapless} line is never deleted, because it must account for its gaps.
   */
  static @Nullable LineKey deletable(Transition transition, LineKey current, SequenceRule rule) {
    if (current.label().equals(PeriodLabel.NONE) || rule.mode() == SequenceMode.GAPLESS) {
      return null;
    }
    LineKey[] oldest = new LineKey[1];
    transition
        .view()
        .table(LineRecord.TABLE)
        .scan(
            new LineKey(current.tenant(), current.namespaceNumber(), PeriodLabel.NONE),
            (key, line) -> {
              if (key.compareTo(current) < 0
                  && line.period().endMillis()
                          + rule.periods().lateMillis()
                          + NamespaceRules.DELETABLE_AFTER_MILLIS
                      <= transition.replicatedTimeMillis()) {
                oldest[0] = key;
              }
              return false;
            });
    return oldest[0];
  }

  /**
   * Deletes the {@link #deletable} line and its remaining ranges. There may be none, because the
   * new line's first range may be the row that made the state nearly full.
   */
  static void deleteOldest(Transition transition, LineKey current, SequenceRule rule) {
    LineKey oldest = deletable(transition, current, rule);
    if (oldest == null) {
      return;
    }
    List<RangeKey> ranges = new ArrayList<>();
    transition
        .view()
        .table(RangeRecord.TABLE)
        .scanGroup(
            new RangeKey(oldest, 0),
            key -> key.line().equals(oldest),
            (key, range) -> ranges.add(key));
    ranges.forEach(key -> transition.delete(RangeRecord.TABLE, key));
    transition.delete(LineRecord.TABLE, oldest);
  }

  private static Rejected bad(String detail) {
    return Rejected.of(RejectionReason.BAD_COMMAND, detail);
  }

  private static Instant at(long millis) {
    return Instant.ofEpochMilli(millis);
  }
}
