package io.tidemark.node.log.counter;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;

/** What a node asks of one line of an ordered counter. */
public sealed interface CounterRequest {

  NamespaceKey namespace();

  PeriodLabel label();

  /**
   * Takes exactly {@code count} consecutive values.
   *
   * @param generation of the rule by which the values will be printed
   * @param period as a reservation would propose it
   * @param busy whether the leader may reserve ahead because of this request
   * @param stamp for a {@code timestamp}, where the requester's present millisecond starts. No
   *     value is of an earlier one. {@link #NO_STAMP} for a sequence
   */
  record Take(
      NamespaceKey namespace,
      PeriodLabel label,
      long generation,
      TimeWindow period,
      long count,
      boolean busy,
      long stamp)
      implements CounterRequest {

    /** The most values that one request takes. */
    public static final long COUNT_MAX = 1_000_000;

    public static final long NO_STAMP = -1;

    public Take {
      if (count < 1 || count > COUNT_MAX) {
        throw new IllegalArgumentException("%d is not within 1..%d".formatted(count, COUNT_MAX));
      }
    }

    /** Takes values of a sequence. */
    public Take(
        NamespaceKey namespace,
        PeriodLabel label,
        long generation,
        TimeWindow period,
        long count,
        boolean busy) {
      this(namespace, label, generation, period, count, busy, NO_STAMP);
    }

    /** Takes timestamps. Skipping them costs nothing, so their line always counts as busy. */
    public static Take ofTimestamps(
        NamespaceKey namespace, long generation, long count, long stamp) {
      return new Take(
          namespace,
          PeriodLabel.NONE,
          generation,
          TimeWindow.EMPTY,
          count,
          /* busy= */ true,
          stamp);
    }

    public boolean isStamped() {
      return stamp >= 0;
    }
  }

  /**
   * Returns the values that the leader holds, from the next one up to the high-water mark. That is
   * an empty range at the mark if it holds none, and at 0 if the line has not started.
   */
  record Read(NamespaceKey namespace, PeriodLabel label) implements CounterRequest {}

  /**
   * Makes the leader continue at {@code to}, if that is within its range or at its end. Returns the
   * skipped values, or else an empty range at the next one.
   */
  record Skip(NamespaceKey namespace, PeriodLabel label, long to) implements CounterRequest {}

  /**
   * Like {@link Read}. If the next value is below the limit, the leader issues none of them. It
   * replaces {@link Skip} while members of 1.4.0 may run.
   */
  record Release(NamespaceKey namespace, PeriodLabel label, long limit) implements CounterRequest {}
}
