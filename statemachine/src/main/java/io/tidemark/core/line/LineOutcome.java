package io.tidemark.core.line;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;

/** The result of a successful {@link LineCommand}. */
public sealed interface LineOutcome extends Outcome {

  /**
   * The values are the proposer's alone, for ever.
   *
   * @param generation the namespace's generation at the reservation
   * @param period when IDs of the label may be issued, whatever the proposer's tables say; {@link
   *     TimeWindow#EMPTY} without reset
   */
  record RangeReserved(
      long namespaceNumber, PeriodLabel label, IdRange range, long generation, TimeWindow period)
      implements LineOutcome {

    /** A range of a line that never resets. */
    public RangeReserved(long namespaceNumber, PeriodLabel label, IdRange range, long generation) {
      this(namespaceNumber, label, range, generation, TimeWindow.EMPTY);
    }
  }

  /** The end of issuing is recorded. */
  record RangeSealed() implements LineOutcome {}

  /** The line goes on at {@code to}. */
  record HighWaterMarkRaised(long from, long to) implements LineOutcome {}
}
