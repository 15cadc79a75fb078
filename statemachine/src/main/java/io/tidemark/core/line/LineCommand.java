package io.tidemark.core.line;

import io.tidemark.core.command.Command;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;
import org.jspecify.annotations.Nullable;

/**
 * Commands on number lines, decided by {@link LineRules}, {@link TimestampRules}, {@link SkipRules}
 * and {@link RangeHistory}.
 */
public sealed interface LineCommand extends Command {

  /** How long before a period starts its values may be reserved. */
  long PERIOD_AHEAD_MILLIS_MAX = 60_000;

  /** The {@link ReserveRange#dateEndMillis} of a command whose date, if any, stays valid. */
  long NO_DATE_END = 0;

  /** How a reservation relates to the range that the leader holds of a {@code monotonic} line. */
  enum Route {
    /** It moves the mark in any case, which ends that range. */
    ANY,
    /**
     * It is rejected while the line {@linkplain LineRecord#showsRangeOf shows} such a range. A
     * retry with the same nonce gets the same values, as long as they are the line's last.
     */
    DIRECT,
    /** It is that range: the leader keeps the values that no request waits for. */
    LEADER
  }

  /**
   * Reserves the next values of a line for the proposing incarnation. A retry reserves another
   * range, unless its route is {@link Route#DIRECT}.
   *
   * @param generation the namespace generation that the proposer expects; a mismatch is rejected
   * @param countMin the smallest acceptable number of values, at least 1
   * @param countWanted the preferred number of values, at most {@link SequenceRule#RANGE_SIZE_MAX}
   * @param period the start and end of the label's period according to the proposer's time zone
   *     data; {@link TimeWindow#EMPTY} if the sequence never resets
   * @param late whether a period that has ended or not begun is acceptable while the rule keeps it
   *     open. Set only if the caller named the period, so that a node with a wrong clock can't
   *     continue an old one
   * @param dateEndMillis if the proposer chose the date, the replicated time from which that date
   *     is rejected; otherwise {@link #NO_DATE_END}
   */
  record ReserveRange(
      NamespaceName namespace,
      long generation,
      PeriodLabel label,
      long countMin,
      long countWanted,
      TimeWindow period,
      boolean late,
      DocumentDetails details,
      long dateEndMillis,
      Route route)
      implements LineCommand {

    /** For a command that ends the leader's range. */
    public ReserveRange(
        NamespaceName namespace,
        long generation,
        PeriodLabel label,
        long countMin,
        long countWanted,
        TimeWindow period,
        boolean late,
        DocumentDetails details,
        long dateEndMillis) {
      this(
          namespace,
          generation,
          label,
          countMin,
          countWanted,
          period,
          late,
          details,
          dateEndMillis,
          Route.ANY);
    }

    /** For values of the current period, without a date or a series. */
    public ReserveRange(
        NamespaceName namespace,
        long generation,
        PeriodLabel label,
        long countMin,
        long countWanted,
        TimeWindow period,
        Route route) {
      this(
          namespace,
          generation,
          label,
          countMin,
          countWanted,
          period,
          /* late= */ false,
          DocumentDetails.NONE,
          NO_DATE_END,
          route);
    }

    /** For a command without a date, or with the caller's. */
    public ReserveRange(
        NamespaceName namespace,
        long generation,
        PeriodLabel label,
        long countMin,
        long countWanted,
        TimeWindow period,
        boolean late,
        DocumentDetails details) {
      this(namespace, generation, label, countMin, countWanted, period, late, details, NO_DATE_END);
    }

    @Override
    public int featureLevel() {
      if (route != Route.ANY) {
        return FeatureLevel.DIRECT_INCREMENTS;
      }
      if (dateEndMillis != NO_DATE_END) {
        return FeatureLevel.DATE_ENDS;
      }
      if (!details.equals(DocumentDetails.NONE)) {
        return details.featureLevel();
      }
      return late ? NamespaceRule.STATUTORY_LEVEL : period.equals(TimeWindow.EMPTY) ? 1 : 2;
    }
  }

  /**
   * Creates a namespace and reserves its first values {@linkplain Route#DIRECT directly}, or does
   * neither.
   *
   * @param put its precondition must be that the name was never used
   */
  record CreateCounter(NamespaceCommand.PutNamespace put, long count) implements LineCommand {
    @Override
    public int featureLevel() {
      return Math.max(FeatureLevel.DIRECT_INCREMENTS, put.featureLevel());
    }
  }

  /**
   * Reserves the next values of a {@code timestamp} namespace. A retry reserves another range.
   *
   * @param generation as in {@link ReserveRange}
   * @param stamp the lowest acceptable value, which stands for the proposer's time
   * @param count the fewest values, 1 to {@link SequenceRule#RANGE_SIZE_MAX}
   * @param endMillis for the {@linkplain Route#LEADER leader's range}, the time up to which it
   *     reaches at least; otherwise {@link #NO_END}
   */
  record ReserveTimestamps(
      NamespaceName namespace, long generation, long stamp, long count, long endMillis)
      implements LineCommand {

    /** Reserves only the count. */
    public static final long NO_END = 0;

    public Route route() {
      return endMillis == NO_END ? Route.ANY : Route.LEADER;
    }

    @Override
    public int featureLevel() {
      return FeatureLevel.TIMESTAMPS;
    }
  }

  /**
   * Records where the proposer stopped issuing from one of its ranges. The rest is never issued.
   *
   * @param namespaceNumber the namespace's internal number
   * @param first the range's first value
   * @param usedEnd exclusive: no value at or after it was or will be issued from the range
   */
  record SealRange(long namespaceNumber, PeriodLabel label, long first, long usedEnd)
      implements LineCommand {}

  /**
   * Raises a line's high-water mark.
   *
   * @param to the first value that may be reserved afterwards, rounded up to the sequence's step
   * @param period as in {@link ReserveRange}
   */
  record RaiseHighWaterMark(NamespaceName namespace, PeriodLabel label, long to, TimeWindow period)
      implements LineCommand {

    @Override
    public int featureLevel() {
      return period.equals(TimeWindow.EMPTY) ? 1 : 2;
    }
  }

  /**
   * Raises a line's high-water mark, and says why.
   *
   * @param series required if series have their own lines; otherwise ignored
   * @param to as in {@link RaiseHighWaterMark}
   * @param cause {@code RAISED}, or {@code EXTERNAL} to continue after another system, which can be
   *     repeated while the mark stands at {@code to}
   * @param reason free text; may be empty
   * @param byLeader null unless the leader has skipped the values, and the command only records
   *     that
   */
  record SkipValues(
      NamespaceName namespace,
      long generation,
      String series,
      PeriodLabel label,
      TimeWindow period,
      long to,
      GapRecord.Cause cause,
      String reason,
      @Nullable LeaderSkip byLeader)
      implements LineCommand {

    /** For a command that moves the mark. */
    public SkipValues(
        NamespaceName namespace,
        long generation,
        String series,
        PeriodLabel label,
        TimeWindow period,
        long to,
        GapRecord.Cause cause,
        String reason) {
      this(namespace, generation, series, label, period, to, cause, reason, null);
    }

    /** The maximum length of a reason. */
    public static final int REASON_LENGTH_MAX = 255;

    /** Returns whether it is a Redis {@code SET}, which applications may send in a loop. */
    public boolean isRedisSet() {
      return cause == GapRecord.Cause.RAISED && reason.equals(GapRecord.REDIS_SET_REASON);
    }

    @Override
    public int featureLevel() {
      return byLeader == null ? FeatureLevel.REGISTER : FeatureLevel.DIRECT_INCREMENTS;
    }
  }

  /**
   * Says that the leader has skipped values of its range, which lie below the mark.
   *
   * @param from the first of them
   * @param term the leader's. No other knows of the skip, so it is recorded only in this term
   */
  record LeaderSkip(long from, long term) {}
}
