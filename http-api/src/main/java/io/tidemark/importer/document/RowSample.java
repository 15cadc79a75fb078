package io.tidemark.importer.document;

import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.TableRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The first rows that {@code --where} keeps, and access to the rest. */
final class RowSample {

  private static final int ROWS_MAX = 500;
  private static final int CHARS_MAX = 500_000;

  private final Header header;
  private final RowFilter filter;
  private final FileLimits limits;
  private final List<TableRow> rows = new ArrayList<>();
  private final boolean isComplete;

  RowSample(Header header, FileOptions options, FileLimits limits) throws IOException {
    this.header = header;
    this.filter = new RowFilter(header, options);
    this.limits = limits;
    long chars = 0;
    try (Stream<TableRow> all = header.rows()) {
      for (Iterator<TableRow> each = all.iterator();
          rows.size() < ROWS_MAX && chars < CHARS_MAX && each.hasNext(); ) {
        TableRow row = each.next();
        if (keeps(row)) {
          rows.add(row);
          chars += row.cells().stream().mapToLong(cell -> cell.length() + 1L).sum();
        }
      }
    }
    this.isComplete = rows.size() < ROWS_MAX && chars < CHARS_MAX;
  }

  List<TableRow> rows() {
    limits.deadline().run();
    return rows;
  }

  /** Returns a column's cells, without the empty ones. */
  Stream<String> cells(int position) {
    return cells(rows().stream(), position);
  }

  private static Stream<String> cells(Stream<TableRow> rows, int position) {
    return rows.map(row -> row.text(position)).filter(cell -> !cell.isEmpty());
  }

  long count(int position, Predicate<String> test) {
    return cells(position).filter(test).count();
  }

  boolean hasMostly(int position, Predicate<String> test) {
    return count(position, test) * 2 > rows.size();
  }

  /** Tests a column's first values, even if they begin after the sample. */
  boolean hasAny(int position, Predicate<String> test) {
    Predicate<String> isValue = cell -> !ChosenColumns.NULLS.contains(cell);
    try (Stream<TableRow> all = cells(position).anyMatch(isValue) ? rows.stream() : wholeTable()) {
      return cells(all, position).filter(isValue).limit(ROWS_MAX).anyMatch(test);
    }
  }

  /**
   * Returns the positions of the columns that have an ID in any row of the table. Trying spellings
   * is slow, so after a column's first cells with digits, only an ID as it is printed counts.
   */
  List<Integer> columnsWith(IdFormat ids) {
    BitSet found = new BitSet();
    int[] tried = new int[header.headings().size()];
    try (Stream<TableRow> all = wholeTable()) {
      all.forEach(row -> {
        for (int i = 0; i < Math.min(tried.length, row.cells().size()); i++) {
          String cell = found.get(i) ? "" : row.text(i);
          boolean isLenient = IdFormat.hasDigit(cell) && tried[i]++ < ROWS_MAX;
          if (isLenient ? ids.fits(cell) : ids.fitsExactly(cell)) {
            found.set(i);
          }
        }
      });
    }
    return found.stream().boxed().toList();
  }

  /** The caller closes the stream. */
  Stream<TableRow> wholeTable() {
    try {
      return isComplete ? rows().stream() : header.rows().filter(this::keeps);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean keeps(TableRow row) {
    limits.deadline().run();
    return filter.keeps(row) && !row.filled().isEmpty() && !row.isRuledLine();
  }
}
