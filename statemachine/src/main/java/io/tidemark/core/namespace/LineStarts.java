package io.tidemark.core.namespace;

import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Period;

/** Computes where a new number line starts, given the {@link EpochFloor} of a restored cluster. */
public final class LineStarts {

  /**
   * How much two versions of the time zone data may disagree on the start of a period: one hour if
   * a country drops daylight saving time at short notice, two if it also changes its zone.
   */
  public static final long TABLES_DIFFER_MILLIS_MAX = 2 * 3_600_000L;

  private LineStarts() {}

  /**
   * Returns how many values a line without a high-water mark skips. A period that starts after the
   * floor skips nothing: the old cluster stopped before it could open that period, whatever time
   * zone data its nodes had.
   *
   * @param lostEarlyMillis the longest {@code early} of a rule that the old cluster may have had
   *     instead of this one
   * @param label the period's label, or {@link PeriodLabel#NONE}
   * @param period the period's start and end according to the proposer's time zone data
   */
  public static long skipped(
      EpochFloor floor,
      long lostEarlyMillis,
      SequenceRule rule,
      PeriodLabel label,
      TimeWindow period) {
    // The old cluster could open a period this long before its start.
    long openedMillis =
        floor.timeMillis() + Math.max(rule.numbering().earlyMillis(), lostEarlyMillis);
    return floor.values() == 0
            || isClear(new EpochFloor(0, openedMillis, floor.exact()), rule, label, period)
        ? 0
        : floor.values();
  }

  private static boolean isClear(
      EpochFloor floor, SequenceRule rule, PeriodLabel label, TimeWindow period) {
    return rule.resets()
        && Period.parse(rule.recurrence(), label.value())
            .filter(named ->
                named.beginsAfter(floor.timeMillis())
                    || (floor.exact() && isAfter(floor, rule, named, period)))
            .isPresent();
  }

  /** Returns whether the period starts after the floor in the rule's time zone. */
  private static boolean isAfter(
      EpochFloor floor, SequenceRule rule, Period named, TimeWindow period) {
    return rule.periods().zone().equals(SequenceRule.ZONE_DEFAULT)
        // UTC periods don't depend on time zone data.
        ? named.beginsAfter(floor.timeMillis() - Period.OFFSET_MILLIS_MAX)
        : period.startMillis() - TABLES_DIFFER_MILLIS_MAX > floor.timeMillis();
  }
}
