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
import io.tidemark.period.Reset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which period's line may be reserved from.
 *
 * <ol>
 *   <li>A line of a label is open from a little before its period begins until it ends, by
 *       replicated time. So who prints the label prints the right date, as far as the majority's
 *       clocks are right. For those who ask for this very period it stays open for as long after
 *       its end as the rule says now.
 *   <li>Begin and end are those of the first proposer, who must have them within what time zones
 *       can differ. Later proposers are granted the stored ones: their tables may be older.
 *   <li>Only a line of mode {@code range} opens earlier than its period begins. Periods follow one
 *       another and replicated time never goes back, so in the order of the log, and with it of the
 *       IDs of the other modes, periods rise as values do.
 *   <li>That values are unique rests on the line's mark alone, not on any of this.
 *   <li>A nearly full state forgets a mark only once no end that a proposer may claim for its label
 *       lies ahead of replicated time, or so little behind that the period is kept open. A rule
 *       that keeps periods open for longer than before opens none again whose mark may be
 *       forgotten.
 * </ol>
 */
final class PeriodRules {

  /** How many ranges of closed periods one reservation deletes. */
  static final int SHRUNK_RANGES_MAX = 16;

  private PeriodRules() {}

  /**
   * Why nothing may be reserved from the line now; null if it may.
   *
   * @param late whether this very period was asked for
   * @param stored the line, if it has begun
   */
  static @Nullable Rejected refusal(
      Transition transition,
      LineKey key,
      NamespaceRecord namespace,
      TimeWindow proposed,
      boolean late,
      @Nullable LineRecord stored) {
    SequenceRule rule = Objects.requireNonNull(namespace.rule().sequence());
    PeriodLabel label = key.label();
    if (rule.reset() == Reset.NONE) {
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
          "the template can't print period %s: its years have two digits, which stand for 2000 to 2099; make a new namespace"
              .formatted(label));
    }
    if (proposed.startMillis() == proposed.endMillis()
        && period.get().mayBeginAt(proposed.startMillis())) {
      return bad(
          "period %s does not exist in zone %s, whose clocks skip it at %s, as for daylight saving time; use the period before or after it"
              .formatted(label, rule.zone(), at(proposed.startMillis())));
    }
    if (proposed.startMillis() >= proposed.endMillis()
        || !period.get().mayBeginAt(proposed.startMillis())
        || !period.get().mayEndAt(proposed.endMillis())) {
      return bad(
          "period %s lasts from %s to %s in no time zone"
              .formatted(label, at(proposed.startMillis()), at(proposed.endMillis())));
    }
    long time = transition.replicatedTimeMillis();
    TimeWindow window = stored == null ? proposed : stored.period();
    if (late && window.endMillis() <= time) {
      return overdue(label, window.endMillis(), rule, time, stored == null ? namespace : null);
    }
    long aheadMillisMax =
        rule.mode() == SequenceMode.RANGE ? LineCommand.PERIOD_AHEAD_MILLIS_MAX : 0;
    return untimely(time, label, window, aheadMillisMax);
  }

  /**
   * Why a period that is over is not open any more; null if it is.
   *
   * @param unbegun the namespace, if the period has no line
   */
  private static @Nullable Rejected overdue(
      PeriodLabel label,
      long endMillis,
      SequenceRule rule,
      long time,
      @Nullable NamespaceRecord unbegun) {
    if (endMillis + rule.lateMillis() <= time) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          rule.lateMillis() == 0
              ? "period %s ended at %s, and the rule keeps none open after its end; it can, by \"late\""
                  .formatted(label, at(endMillis))
              : "period %s ended at %s and was kept open until %s"
                  .formatted(label, at(endMillis), at(endMillis + rule.lateMillis())));
    }
    if (unbegun != null && endMillis <= unbegun.closedMillis()) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          "period %s ended at %s, before the rule kept periods open for so long, and no number of it is on record; it stays closed"
              .formatted(label, at(endMillis)));
    }
    return null;
  }

  private static @Nullable Rejected untimely(
      long time, PeriodLabel label, TimeWindow period, long aheadMillisMax) {
    if (period.endMillis() <= time) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          "period %s ended at %s, and replicated time is %s; a node that takes it for the present"
                  .formatted(label, at(period.endMillis()), at(time))
              + " one has a wrong clock or other time zone tables");
    }
    if (period.startMillis() - time > aheadMillisMax) {
      return Rejected.of(
          RejectionReason.CLOCK_OUT_OF_BOUNDS,
          "period %s begins only at %s, and replicated time is %s"
              .formatted(label, at(period.startMillis()), at(time)));
    }
    return null;
  }

  /**
   * Deletes ranges of the namespace's closed periods, some at a time: what is left of a closed line
   * is its mark.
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
      if (line.period().endMillis() + rule.lateMillis() > transition.replicatedTimeMillis()) {
        return;
      }
      transition.delete(RangeRecord.TABLE, key);
      transition.put(LineRecord.TABLE, key.line(), line.withRangesKept(line.rangesKept() - 1));
    }
  }

  /**
   * The namespace's oldest line whose period is over for everybody; null if there is none. Whatever
   * end a later proposer claims for its label lies in the past, so that the line can't open again
   * even though its mark is forgotten. One of mode {@code gapless} has its gaps to account for.
   */
  static @Nullable LineKey forgettable(Transition transition, LineKey current, SequenceRule rule) {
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
                          + rule.lateMillis()
                          + NamespaceRules.FORGOTTEN_AFTER_MILLIS
                      <= transition.replicatedTimeMillis()) {
                oldest[0] = key;
              }
              return false;
            });
    return oldest[0];
  }

  /**
   * Deletes the line that is {@link #forgettable}, with what is left of its ranges; if there is
   * one: the row of a line's first range may be the one that makes the state nearly full.
   */
  static void forgetOldest(Transition transition, LineKey current, SequenceRule rule) {
    LineKey oldest = forgettable(transition, current, rule);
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
