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
   */
  record Take(
      NamespaceKey namespace, PeriodLabel label, long generation, TimeWindow period, long count)
      implements CounterRequest {

    /** The most values that one request takes. */
    public static final long COUNT_MAX = 1_000_000;

    public Take {
      if (count < 1 || count > COUNT_MAX) {
        throw new IllegalArgumentException("%d is not within 1..%d".formatted(count, COUNT_MAX));
      }
    }
  }

  /**
   * Returns the values that the leader holds, from the next one up to the high-water mark. That is
   * an empty range at the mark if it holds none, and at 0 if the line has not started.
   */
  record Read(NamespaceKey namespace, PeriodLabel label) implements CounterRequest {}

  /** Like {@link Read}. If the next value is below the limit, the leader issues none of them. */
  record Release(NamespaceKey namespace, PeriodLabel label, long limit) implements CounterRequest {}
}
