package io.tidemark.http.file.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that Tidemark exported, whose cells are exact: a ref may have padding, or be
 * {@code NULL}. Each row is recognized by its own date and time, so rows that a person has added or
 * a spreadsheet has reformatted are left to the lenient reading.
 */
final class ExportedRows {

  private static final List<String> COLUMNS =
      List.of("id", "ref", "transaction", "series", "period", "date", "state", "issued_at", "by");

  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?:T\\d\\d)?");
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{3})?Z");

  private final List<String> headings;
  private final Map<Column, Integer> positions;

  private ExportedRows(List<String> headings, Map<Column, Integer> positions) {
    this.headings = headings;
    this.positions = positions;
  }

  /** Returns the reader for a file that has all columns of an export, or else null. */
  static @Nullable ExportedRows of(List<String> headings, Map<Column, Integer> positions) {
    return headings.containsAll(COLUMNS)
            && positions.entrySet().stream()
                .allMatch(each -> headings.get(each.getValue()).equals(each.getKey().toString()))
        ? new ExportedRows(headings, positions)
        : null;
  }

  /** Returns the document of a row, or null if the row is not as an export writes it. */
  @Nullable DocumentRow read(List<String> cells, int line) {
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
        || !(state.equals("issued") || state.equals("cancelled"))
        || cell(cells, Column.ID).isEmpty()) {
      return null;
    }
    return new DocumentRow(
        line,
        text.apply(cell(cells, Column.ID)),
        text.apply(cell(cells, Column.REF)),
        text.apply(cell(cells, Column.DATE)),
        cell(cells, Column.STATE),
        text.apply(cell(cells, Column.TRANSACTION)));
  }

  private String cell(List<String> cells, Column column) {
    Integer position = positions.get(column);
    return position == null ? "" : cells.get(position);
  }

  /**
   * Leaves each ref to one owner. The ref of a transaction is only a note, which other transactions
   * and one document may have too. That document owns it, or else the first transaction.
   */
  static List<DocumentRow> withoutSharedNotes(List<DocumentRow> rows, Consumer<String> warnings) {
    Map<String, String> owners = new HashMap<>();
    rows.stream()
        .filter(row -> row.transaction().isEmpty())
        .forEach(row -> owners.put(row.ref(), ""));
    List<DocumentRow> result = new ArrayList<>(rows.size());
    List<DocumentRow> shared = new ArrayList<>();
    for (DocumentRow row : rows) {
      if (row.ref().isEmpty()
          || owners.computeIfAbsent(row.ref(), _ -> row.transaction()).equals(row.transaction())) {
        result.add(row);
      } else {
        result.add(row.withRef(""));
        shared.add(row);
      }
    }
    if (!shared.isEmpty()) {
      warnings.accept(
          "has transactions whose ref another document has too, such as '%s' in row %d; they are imported without it (rows: %d)"
              .formatted(shared.getFirst().ref(), shared.getFirst().row(), shared.size()));
    }
    return result;
  }
}
