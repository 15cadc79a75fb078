package io.tidemark.core.namespace;

import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.period.Period;
import io.tidemark.period.Reset;

/** Computes where a new number line starts, given the {@link EpochFloor} of a restored cluster. */
public final class LineStarts {

  /**
   * By how much two versions of the time zone tables may differ about where a period begins: an
   * hour if a country gives up its summer time at short notice, two if it changes its zone as well.
   */
  public static final long TABLES_DIFFER_MILLIS_MAX = 2 * 3_600_000L;

  private LineStarts() {}

  /**
   * Where a line begins that has no mark yet. A period that begins after the floor begins at its
   * start: the old cluster had stopped before it could have opened it, whatever time zone tables
   * its nodes had.
   *
   * @param label of the rule's reset, or {@link PeriodLabel#NONE}
   * @param period where the label's period lies by the proposer's tables
   */
  public static long firstValueOf(
      EpochFloor floor, SequenceRule rule, PeriodLabel label, TimeWindow period) {
    return floor.values() == 0 || isClear(floor, rule, label, period)
        ? rule.start()
        : rule.skip(rule.start(), floor.values());
  }

  private static boolean isClear(
      EpochFloor floor, SequenceRule rule, PeriodLabel label, TimeWindow period) {
    return rule.reset() != Reset.NONE
        && Period.parse(rule.recurrence(), label.value())
            .filter(
                named ->
                    named.beginsAfter(floor.timeMillis())
                        || (floor.exact() && isAfter(floor, rule, named, period)))
            .isPresent();
  }

  /** Whether the period begins after the floor in the rule's zone. */
  private static boolean isAfter(
      EpochFloor floor, SequenceRule rule, Period named, TimeWindow period) {
    return rule.zone().equals(SequenceRule.ZONE_DEFAULT)
        // No table is needed to know where a period of UTC begins.
        ? named.beginsAfter(floor.timeMillis() - Period.OFFSET_MILLIS_MAX)
        : period.startMillis() - TABLES_DIFFER_MILLIS_MAX > floor.timeMillis();
  }
}
