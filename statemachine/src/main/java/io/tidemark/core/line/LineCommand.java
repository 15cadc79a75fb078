package io.tidemark.core.line;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;

/** Commands on number lines, decided by {@link LineRules} and {@link RangeHistory}. */
public sealed interface LineCommand extends Command {

  /** How long before a period begins its values may be reserved. */
  long PERIOD_AHEAD_MILLIS_MAX = 60_000;

  /**
   * Reserves the next values of a line for the proposing incarnation. Not idempotent: made again,
   * it reserves again.
   *
   * @param generation the namespace's generation that the proposer knows; another one is refused
   * @param countMin the fewest values of use to the proposer, at least 1
   * @param countWanted the most values to reserve, at most {@link SequenceRule#RANGE_SIZE_MAX}
   * @param period where the label's period lies in time by the proposer's time zone tables; {@link
   *     TimeWindow#EMPTY} without reset
   * @param late whether the period may be over, as long as the rule keeps it open: only for who was
   *     asked for this very period, so that a node with a wrong clock goes on with no old one
   */
  record ReserveRange(
      NamespaceName namespace,
      long generation,
      PeriodLabel label,
      long countMin,
      long countWanted,
      TimeWindow period,
      boolean late)
      implements LineCommand {

    /** Reserves from the line of a period that is not over. */
    public ReserveRange(
        NamespaceName namespace,
        long generation,
        PeriodLabel label,
        long countMin,
        long countWanted,
        TimeWindow period) {
      this(namespace, generation, label, countMin, countWanted, period, false);
    }

    /** Reserves from the one line of a namespace that never resets. */
    public ReserveRange(
        NamespaceName namespace,
        long generation,
        PeriodLabel label,
        long countMin,
        long countWanted) {
      this(namespace, generation, label, countMin, countWanted, TimeWindow.EMPTY);
    }

    @Override
    public int featureLevel() {
      return late ? NamespaceRule.DUTIES_LEVEL : period.equals(TimeWindow.EMPTY) ? 1 : 2;
    }
  }

  /**
   * Records where the proposer stopped issuing from a range of its own. The rest is burned.
   *
   * @param namespaceNumber the namespace's internal number
   * @param first the range's first value
   * @param usedEnd exclusive: nothing at or after it was or will be issued from the range
   */
  record SealRange(long namespaceNumber, PeriodLabel label, long first, long usedEnd)
      implements LineCommand {}

  /**
   * Moves a line's high-water mark forward, never back.
   *
   * @param to the first value that may be reserved afterwards; raised to the next value of the line
   *     if between two
   * @param period as in {@link ReserveRange}
   */
  record RaiseHighWaterMark(NamespaceName namespace, PeriodLabel label, long to, TimeWindow period)
      implements LineCommand {

    /** Raises the one mark of a namespace that never resets. */
    public RaiseHighWaterMark(NamespaceName namespace, PeriodLabel label, long to) {
      this(namespace, label, to, TimeWindow.EMPTY);
    }

    @Override
    public int featureLevel() {
      return period.equals(TimeWindow.EMPTY) ? 1 : 2;
    }
  }
}
