package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.Table;
import io.tidemark.importer.table.TableRow;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that Tidemark exported, whose cells are exact: a ref may have padding, or be
 * {@code NULL}. Each row is recognized by its own date and time, so rows that a person has added or
 * a spreadsheet has reformatted are left to the lenient reading.
 */
final class ExportedRows {

  /** The columns that every release writes. */
  static final List<String> COLUMNS =
      List.of("id", "ref", "transaction", "series", "period", "date", "state", "issued_at", "by");

  private static final Pattern DATE = Pattern.compile("|\\d{4}-\\d\\d-\\d\\d(?:T\\d\\d)?");
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{3})?Z");

  private final List<String> headings;
  private final ChosenColumns columns;

  private ExportedRows(List<String> headings, ChosenColumns columns) {
    this.headings = headings;
    this.columns = columns;
  }

  /** Returns whether the row is the first line of an export. */
  static boolean isHeader(Table table, TableRow row) {
    return !table.isPrinted() && row.number() == 1 && row.cells().containsAll(COLUMNS);
  }

  /** Returns the reader for a file that has all columns of an export, or else null. */
  static @Nullable ExportedRows of(ChosenColumns columns) {
    List<String> headings = columns.header().headings().stream().map(Cells::folded).toList();
    return (columns.header().isExport()
            && columns.positions().keySet().stream()
                .allMatch(column -> columns.heading(column).equalsIgnoreCase(column.toString())))
        ? new ExportedRows(headings, columns)
        : null;
  }

  /** Returns the exact text of each column, or null if the row is not as an export writes it. */
  @Nullable Function<Column, String> read(TableRow row) {
    List<String> cells = row.cells();
    if (cells.size() != headings.size()) {
      return null;
    }
    String time = cells.get(headings.indexOf("issued_at"));
    // Only the variant for spreadsheets has formulas. In the plain one, ="1" is a ref like any
    // other.
    UnaryOperator<String> text =
        time.startsWith("=") ? Cells::withoutFormula : UnaryOperator.identity();
    String state = cells.get(headings.indexOf("state"));
    if (!TIME.matcher(text.apply(time)).matches()
        || !DATE.matcher(text.apply(cells.get(headings.indexOf("date")))).matches()
        || !(state.equals(DocumentRow.ISSUED) || state.equals(DocumentRow.CANCELLED))
        || cells.get(columns.position(Column.ID)).isEmpty()) {
      return null;
    }
    return column -> columns.has(column) ? text.apply(cells.get(columns.position(column))) : "";
  }
}
