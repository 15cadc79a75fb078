package io.tidemark.core.line;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TimeWindow;

/** The result of a successful {@link LineCommand}. */
public sealed interface LineOutcome extends Outcome {

  /**
   * The values belong exclusively and permanently to the proposer.
   *
   * @param namespaceNumber as in the line's {@link LineKey}
   * @param generation the namespace's generation at the time of the reservation
   * @param period when IDs with this label may be issued, which overrides the proposer's time zone
   *     data; {@link TimeWindow#EMPTY} if the sequence never resets
   */
  record RangeReserved(
      long namespaceNumber,
      PeriodLabel label,
      IdRange range,
      long generation,
      TimeWindow period,
      DocumentDetails details)
      implements LineOutcome {}

  /** The used part of the range was recorded. */
  record RangeSealed() implements LineOutcome {}

  /** The line continues at {@code to}. */
  record HighWaterMarkRaised(long from, long to) implements LineOutcome {}
}
