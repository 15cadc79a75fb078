package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges the chosen column of IDs by its values, because a heading such as "Number" may be that of
 * a house number. Documents are numbered in a run, so it is suspicious if the chosen numbers are
 * scattered while those of an unused column are a run. The order of the rows doesn't matter.
 */
final class ScatteredNumbers {

  private static final int CELLS_MAX = 100_000;

  /** Neighbours in a run are at most this far apart, which allows for a missing document. */
  private static final int DISTANCE_MAX = 2;

  /** Within fewer days, orders may be invoiced in any order. */
  private static final int DAYS_MIN = 10;

  private static final long NO_NUMBER = -1;

  private final ChosenColumns columns;
  private final IdFormat ids;
  private final RowSample sample;

  /** The numbers of one row in the chosen column and in another. */
  private record Pair(long chosen, long other) {
    boolean isComplete() {
      return chosen != NO_NUMBER && other != NO_NUMBER;
    }
  }

  private record DatedPair(Pair numbers, String date) {}

  ScatteredNumbers(ChosenColumns columns, IdFormat ids, RowSample sample) {
    this.columns = columns;
    this.ids = ids;
    this.sample = sample;
  }

  /** Returns those of the unused columns that are a run where the chosen one is scattered. */
  List<Integer> runsAmong(List<Integer> unused) {
    if (unused.isEmpty()) {
      return List.of();
    }
    List<Integer> positions =
        Stream.concat(unused.stream(), Stream.of(columns.position(Column.ID))).toList();
    List<long[]> table;
    try (Stream<TableRow> rows = sample.wholeTable()) {
      table =
          rows.limit(CELLS_MAX / positions.size())
              .map(row -> positions.stream().mapToLong(i -> number(row, i)).toArray())
              .toList();
    }
    return IntStream.range(0, unused.size())
        .filter(
            i -> onlyOtherIsRun(table.stream().map(row -> new Pair(row[unused.size()], row[i]))))
        .mapToObj(unused::get)
        .toList();
  }

  /**
   * Returns whether no correct export looks like this: the run follows the documents' dates for
   * many days, while the chosen numbers rise and fall regardless of them.
   *
   * <p>Less than that proves nothing. A selection of invoices is scattered, and may stand beside a
   * row counter or order numbers. Some systems also draw random numbers of a fixed length.
   */
  boolean areRefutedBy(int run) {
    if (Headings.DOCUMENT_NUMBER.includes(columns.heading(Column.ID))
        || Headings.BOOKING_DATE.includes(columns.heading(Column.DATE))) {
      return false;
    }
    List<DatedPair> rows =
        sample.rows().stream()
            .map(row -> new DatedPair(pair(row, run), columns.text(row, Column.DATE)))
            .filter(row -> row.numbers().isComplete())
            .sorted(Comparator.comparingLong(row -> row.numbers().other()))
            .toList();
    long[] chosen = rows.stream().mapToLong(row -> row.numbers().chosen()).toArray();
    return Stream.of(DayMonthOrder.values()).anyMatch(order -> followDates(rows, order))
        && !mayCountRows(run)
        && differInLength(chosen)
        && shareOutOfOrder(chosen) >= 1.0 / 3;
  }

  private static boolean onlyOtherIsRun(Stream<Pair> rows) {
    List<Pair> pairs =
        rows.filter(Pair::isComplete)
            .distinct()
            .sorted(Comparator.comparingLong(Pair::other))
            .toList();
    long[] chosen = pairs.stream().mapToLong(Pair::chosen).toArray();
    long[] chosenAscending = LongStream.of(chosen).sorted().distinct().toArray();
    long[] other = pairs.stream().mapToLong(Pair::other).distinct().toArray();
    // A quantity or a branch's number is dense too, but doesn't tell the documents apart.
    if (chosenAscending.length < 2
        || other.length < pairs.size() * 0.9
        || shareOfNeighbours(other) < 0.75) {
      return false;
    }
    // Enough house numbers fill every gap, but they repeat in unrelated rows.
    boolean repeat = chosenAscending.length < other.length * 0.9;
    return shareOfNeighbours(repeat ? chosen : chosenAscending) <= 0.5;
  }

  /** Returns the share of the numbers that are close to the one before them. */
  private static double shareOfNeighbours(long[] numbers) {
    long close =
        IntStream.range(1, numbers.length)
            .filter(i -> Math.abs(numbers[i] - numbers[i - 1]) <= DISTANCE_MAX)
            .count();
    return (double) close / (numbers.length - 1);
  }

  /** Returns the share of all pairs in which the later number is lower; a half if it is random. */
  private static double shareOutOfOrder(long[] numbers) {
    long lower = 0;
    for (int later = 1; later < numbers.length; later++) {
      for (int earlier = 0; earlier < later; earlier++) {
        lower += numbers[later] < numbers[earlier] ? 1 : 0;
      }
    }
    return 2.0 * lower / numbers.length / (numbers.length - 1);
  }

  private static boolean followDates(List<DatedPair> rows, DayMonthOrder order) {
    long[] days =
        rows.stream()
            .map(row -> day(row.date(), order))
            .filter(Objects::nonNull)
            .mapToLong(LocalDate::toEpochDay)
            .toArray();
    return LongStream.of(days).distinct().count() >= DAYS_MIN && shareOutOfOrder(days) <= 0.05;
  }

  private static @Nullable LocalDate day(String date, DayMonthOrder order) {
    return DateText.days(date).get(order);
  }

  private boolean mayCountRows(int position) {
    return sample.cells(position).anyMatch(cell -> cell.matches("0*1?"));
  }

  private static boolean differInLength(long[] numbers) {
    LongSummaryStatistics range = LongStream.of(numbers).summaryStatistics();
    return Long.toString(range.getMin()).length() < Long.toString(range.getMax()).length();
  }

  private Pair pair(TableRow row, int other) {
    return new Pair(number(row, columns.position(Column.ID)), number(row, other));
  }

  private long number(TableRow row, int position) {
    return ids.ordinal(row.text(position)).orElse(NO_NUMBER);
  }
}
