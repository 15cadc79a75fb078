package io.tidemark.core.series;

import io.tidemark.core.command.ProposalId;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;

/**
 * The stored counter of an unprinted series.
 *
 * <p>A restore doesn't rewrite these rows, of which there can be billions. It raises the value at
 * which the namespace's new series start, and {@link #mark} raises each row by as much.
 *
 * @param name empty once the series is deleted
 * @param storedMark the first value that was never issued, when the row was written
 * @param storedFirst where a new series started at that time
 * @param raised whether a raise was the last to move the mark
 * @param lastChange recognizes the retry of the command that wrote the row
 */
public record UnprintedSeries(
    String name, long storedMark, long storedFirst, boolean raised, ProposalId lastChange) {

  /** Where these records are stored. They have the same limit as documents. */
  public static final TableId<SeriesKey, UnprintedSeries> TABLE =
      new TableId<>("unprinted_series", 81, FeatureLevel.UNPRINTED_SERIES, 20_000_000);

  public boolean isDeleted() {
    return name.isEmpty();
  }

  /**
   * Returns the first value that was never issued, by this cluster or one that it replaces.
   *
   * @param first where a new series starts now
   */
  long mark(SequenceRule rule, long first) {
    return first > storedFirst
        ? rule.skip(storedMark, (first - storedFirst) / rule.step())
        : storedMark;
  }
}
