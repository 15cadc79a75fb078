package io.tidemark.core.series;

import io.tidemark.core.command.Outcome;
import java.util.List;
import java.util.stream.LongStream;

/** The result of a successful {@link SeriesCommand}. None contains a series' name. */
public sealed interface SeriesOutcome extends Outcome {

  /**
   * The values belong exclusively and permanently to the proposer.
   *
   * @param firsts the first value of each series, in the command's order
   * @param count how many values each has taken
   */
  record Taken(long namespaceNumber, List<Long> firsts, int count, long step)
      implements SeriesOutcome {

    private static final int SERIES_PER_RECORD = 100;

    public Taken {
      firsts = List.copyOf(firsts);
    }

    /** Returns all values, in order. */
    public LongStream values() {
      return firsts.stream()
          .flatMapToLong(first -> LongStream.range(0, count).map(i -> first + i * step));
    }

    @Override
    public int idempotencyRecords() {
      return Math.ceilDiv(firsts.size(), SERIES_PER_RECORD);
    }
  }

  /**
   * The series continue after their values.
   *
   * @param created how many of them were absent or deleted
   * @param raised how many of the others were raised
   */
  record Seeded(int created, int raised) implements SeriesOutcome {}

  /** This many of the series existed, and are deleted. */
  record Deleted(int count) implements SeriesOutcome {}
}
