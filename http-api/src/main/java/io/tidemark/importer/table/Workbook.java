package io.tidemark.importer.table;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.xml.stream.XMLStreamException;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;
import org.jspecify.annotations.Nullable;

/** An .xlsx file. The library reports a damaged one with any kind of unchecked exception. */
final class Workbook implements TableFile {

  /** Formatting alone can give a row 16,384 cells. */
  static final int COLUMNS_MAX = 1_000;

  /** Shared strings can make a row far longer than its XML. */
  private static final int ROW_CHARS_MAX = 100_000;

  private final ReadableWorkbook workbook;
  private final WorkbookCheck check;
  private final WorkbookParts parts;
  private final CellStyles styles;
  private final NumberFormats formats;
  private final FileLimits limits;

  private Workbook(FileContent content, WorkbookCheck check, FileLimits limits)
      throws IOException, XMLStreamException {
    this.check = check;
    this.limits = limits;
    this.formats = new NumberFormats(check.countsFrom1904());
    this.parts = new WorkbookParts(content);
    ReadingOptions options = new ReadingOptions(check.hasStyles(), true);
    try {
      this.styles = new CellStyles(parts, check.hasStrike());
      this.workbook =
          switch (content) {
            case FileContent.OnDisk(Path path) -> new ReadableWorkbook(path.toFile(), options);
            case FileContent.InMemory memory -> new ReadableWorkbook(memory.open(), options);
          };
    } catch (IOException | XMLStreamException | RuntimeException e) {
      parts.close();
      throw e;
    }
  }

  static Workbook open(FileContent content, FileLimits limits) {
    WorkbookCheck check = WorkbookCheck.of(content, limits);
    try {
      return new Workbook(content, check, limits);
    } catch (IOException | XMLStreamException | RuntimeException e) {
      throw damaged();
    }
  }

  static UnreadableFileException damaged() {
    return new UnreadableFileException(
        "is damaged, or is an archive other than an .xlsx workbook; save the sheet as CSV or"
            + " .xlsx");
  }

  @Override
  public List<Table> tables() {
    return workbook.getSheets().<Table>map(Worksheet::new).toList();
  }

  @Override
  public void close() throws IOException {
    try (parts) {
      workbook.close();
    }
  }

  private final class Worksheet implements Table {
    private final Sheet sheet;

    Worksheet(Sheet sheet) {
      this.sheet = sheet;
    }

    @Override
    public List<TableRow> firstRows() {
      try (Stream<TableRow> rows = rows(false)) {
        return rows.limit(FIRST_ROWS_MAX).toList();
      }
    }

    @Override
    public Stream<TableRow> rowsFrom(int number) {
      return rows(true).filter(row -> row.number() >= number);
    }

    private Stream<TableRow> rows(boolean spreadsAcross) {
      String part = parts.sheet(sheet.getId());
      MergedCells merged = new MergedCells(check.mergedRanges(part), spreadsAcross);
      try {
        Stream<Row> values = sheet.openStream();
        XmlPart xml = styles.arePlain() ? null : parts.open(part);
        Stream<TableRow> rows =
            new Rows(values.iterator(), xml, merged).stream().onClose(values::close);
        return xml == null ? rows : rows.onClose(xml::close);
      } catch (IOException | XMLStreamException | RuntimeException e) {
        throw damaged();
      }
    }

    @Override
    public String sheet() {
      return Cells.oneLine(Objects.toString(sheet.getName(), ""));
    }

    @Override
    public boolean isHidden() {
      return sheet.getVisibility() != SheetVisibility.VISIBLE;
    }
  }

  private final class Rows implements RowCursor {
    private final Iterator<Row> rows;
    private final @Nullable XmlPart xml;
    private final MergedCells merged;
    private int number;

    Rows(Iterator<Row> rows, @Nullable XmlPart xml, MergedCells merged) {
      this.rows = rows;
      this.xml = xml;
      this.merged = merged;
    }

    @Override
    public @Nullable TableRow next() {
      limits.deadline().run();
      List<String> cells = new ArrayList<>();
      try {
        if (!rows.hasNext()) {
          return null;
        }
        Row row = rows.next();
        // The library counts rows that state no number from 0.
        number = Math.max(number + 1, row.getRowNum());
        for (int i = 0; i < Math.min(row.getCellCount(), COLUMNS_MAX); i++) {
          cells.add(row.getOptionalCell(i).map(this::text).orElse(""));
        }
      } catch (RuntimeException e) {
        throw damaged();
      }
      requireShort(cells); // Before a format copies them.
      TableRow shown = merged.apply(styled(cells));
      requireShort(shown.cells());
      return shown;
    }

    private TableRow styled(List<String> cells) {
      try {
        return xml == null ? new TableRow(number, cells) : styles.apply(xml, number, cells);
      } catch (XMLStreamException | RuntimeException e) {
        throw damaged();
      }
    }

    private void requireShort(List<String> cells) {
      if (cells.stream().mapToLong(String::length).sum() > ROW_CHARS_MAX) {
        throw new UnreadableFileException(
            "has more than %d characters in row %d; save the sheet as CSV"
                .formatted(ROW_CHARS_MAX, number));
      }
    }

    private String text(Cell cell) {
      return switch (cell.getValue()) {
        case BigDecimal value ->
            formats.text(
                value,
                Objects.requireNonNullElse(cell.getDataFormatId(), 0),
                cell.getDataFormatString());
        // A formula that was never calculated must not pass for an empty cell.
        case null ->
            (cell.getFormula() == null || cell.getRawValue() != null)
                ? Objects.toString(cell.getRawValue(), "")
                : "=" + cell.getFormula();
        default -> cell.getText().replace("_x000D_", "\r");
      };
    }
  }
}
