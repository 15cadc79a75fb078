package io.tidemark.importer.document;

import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.Table;
import io.tidemark.importer.table.TableRow;
import io.tidemark.importer.table.UnreadableFileException;
import java.io.IOException;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lines at the top of a table that belong to documents, because they have an ID below a heading
 * for IDs. Such a line is not the header, even if it has the country code "ID" in a cell.
 */
final class DocumentLines {

  private final FileOptions options;
  private final IdFormat ids;
  private final FileLimits limits;
  private final Set<Integer> lines = new HashSet<>();
  private final NavigableMap<Integer, IdRow> idsByLine = new TreeMap<>();

  private record IdRow(TableRow header, TableRow row, int position, boolean hasOneId) {}

  /** Examines one worksheet, or all ways to split one text. */
  DocumentLines(List<Table> splits, FileOptions options, IdFormat ids, FileLimits limits)
      throws IOException {
    this.options = options;
    this.ids = ids;
    this.limits = limits;
    for (Table table : splits) {
      for (TableRow row : table.firstRows()) {
        limits.deadline().run();
        int[] idColumns = includes(row) ? new int[0] : idColumns(row);
        if (idColumns.length > 0 && !isTitle(row)) {
          addRowsBelow(row, idColumns, table);
        }
      }
    }
  }

  boolean includes(TableRow row) {
    return lines.contains(row.number());
  }

  /** Rows above the header are skipped, so the counter could issue their numbers again. */
  void requireNoneAbove(Header header) throws IOException {
    List<TitleNumbers.Cell> above =
        idsByLine.headMap(header.number()).values().stream().map(DocumentLines::cell).toList();
    if (!above.isEmpty() && !new ColumnChoice(header, options, ids, limits).areTitles(above)) {
      throw new UnreadableFileException(
          ("has an ID in row %d, but row %d looks like the header; save each table as its own file."
                  + " If the rows above are only titles, remove them or pass --column id=HEADING")
              .formatted(idsByLine.firstKey(), header.number()));
    }
  }

  private void addRowsBelow(TableRow header, int[] idColumns, Table table) throws IOException {
    Set<Integer> found = new HashSet<>();
    boolean hasAnyId = false;
    boolean isSameBlock = true;
    int nextLine = header.number() + lineCount(header, table);
    try (Stream<TableRow> rows =
        table.rowsFrom(header.number()).skip(1).limit(Table.FIRST_ROWS_MAX)) {
      for (Iterator<TableRow> each = rows.iterator(); hasReadableRow(each); ) {
        limits.deadline().run();
        TableRow row = each.next();
        // A blank line may separate titles from the real header. Worksheets omit blank rows.
        isSameBlock &= row.number() == nextLine && !row.filled().isEmpty();
        nextLine = row.number() + lineCount(row, table);
        int[] withId = IntStream.of(idColumns).filter(i -> isId(row.text(i))).toArray();
        boolean hasId = withId.length > 0;
        if (hasId) {
          hasAnyId = true;
          idsByLine.put(row.number(), new IdRow(header, row, withId[0], withId.length == 1));
        }
        if ((hasId || (isSameBlock && isUnnumbered(row, header, idColumns)))
            && !hasSeveralHeadings(row)) {
          IntStream.range(row.number(), nextLine).limit(Table.FIRST_ROWS_MAX).forEach(found::add);
        }
      }
    }
    if (hasAnyId) {
      lines.addAll(found);
    }
  }

  /** "Type, Invoice" may be a filter instead of a header, and "Status, Number" a summary. */
  private static TitleNumbers.Cell cell(IdRow id) {
    String heading = id.header().text(id.position());
    List<String> cells = id.header().filled();
    int index = cells.indexOf(heading);
    boolean mayBeTitle = id.hasOneId() && InvoiceColumns.of(cells).customer() < 0;
    boolean isValue =
        index % 2 == 1
            && cells.size() % 2 == 0
            && (!Headings.isUsual(heading)
                || Headings.TYPE.includes(cells.get(index - 1))
                || cells.size() == 2);
    return new TitleNumbers.Cell(
        id.row(),
        id.position(),
        mayBeTitle && isValue,
        mayBeTitle && Headings.NUMBER.includes(heading));
  }

  /** A wrong split need not be valid CSV. Reading the documents reports errors in the right one. */
  private static boolean hasReadableRow(Iterator<TableRow> rows) {
    try {
      return rows.hasNext();
    } catch (UnreadableFileException e) {
      return false;
    }
  }

  private int[] idColumns(TableRow row) {
    return IntStream.range(0, row.cells().size()).filter(i -> isIdHeading(row.text(i))).toArray();
  }

  private boolean isIdHeading(String cell) {
    String named = options.heading(Column.ID);
    return named == null
        ? Stream.of(Headings.DOCUMENT_NUMBER, Headings.NUMBER, Headings.KEY)
            .anyMatch(headings -> headings.includes(cell))
        : Cells.folded(cell).equals(Cells.folded(named));
  }

  /** Recognizes "Invoice" and "Report, Invoice", which may have a year below them. */
  private boolean isTitle(TableRow row) {
    List<String> cells = row.filled();
    return cells.size() < 2
        || (cells.size() == 2
            && isIdHeading(cells.getLast())
            && cells.stream().noneMatch(Headings::isUsual));
  }

  private boolean isId(String cell) {
    return IdFormat.hasDigit(cell) && ids.fits(cell);
  }

  private static boolean hasSeveralHeadings(TableRow row) {
    return row.filled().stream()
            .filter(cell -> Headings.isUsual(cell) || cell.equalsIgnoreCase("ref"))
            .count()
        > 1;
  }

  /** Returns whether the row may be a draft or a line item. */
  private static boolean isUnnumbered(TableRow row, TableRow header, int[] idColumns) {
    return row.filled().size() <= header.filled().size()
        && IntStream.of(idColumns)
            .mapToObj(row::text)
            .allMatch(cell -> cell.isEmpty() || Vocabulary.isDraft(cell));
  }

  /** In a text, a quoted cell can span several lines. */
  private static int lineCount(TableRow row, Table table) {
    return table.sheet() == null ? (int) (String.join(" ", row.cells()) + " ").lines().count() : 1;
  }
}
