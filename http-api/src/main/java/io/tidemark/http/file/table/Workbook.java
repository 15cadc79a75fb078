package io.tidemark.http.file.table;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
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
  private static final int COLUMNS_MAX = 1_000;

  /** Shared strings can make a row far longer than its XML. */
  private static final int ROW_CHARS_MAX = 100_000;

  private final ReadableWorkbook workbook;
  private final NumberFormats formats;
  private final FileLimits limits;

  private Workbook(ReadableWorkbook workbook, NumberFormats formats, FileLimits limits) {
    this.workbook = workbook;
    this.formats = formats;
    this.limits = limits;
  }

  static Workbook open(FileContent content, FileLimits limits) {
    WorkbookCheck check = WorkbookCheck.of(content, limits);
    ReadingOptions options = new ReadingOptions(check.hasStyles(), true);
    try {
      return new Workbook(
          switch (content) {
            case FileContent.OnDisk(Path path) -> new ReadableWorkbook(path.toFile(), options);
            case FileContent.InMemory memory -> new ReadableWorkbook(memory.open(), options);
          },
          new NumberFormats(check.countsFrom1904()),
          limits);
    } catch (IOException | RuntimeException e) {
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
    workbook.close();
  }

  private final class Worksheet implements Table {
    private final Sheet sheet;

    Worksheet(Sheet sheet) {
      this.sheet = sheet;
    }

    @Override
    public Stream<TableRow> rowsFrom(int number) {
      try {
        Stream<Row> rows = sheet.openStream();
        return new Rows(rows.iterator())
            .stream().filter(row -> row.number() >= number).onClose(rows::close);
      } catch (IOException | RuntimeException e) {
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
    private int number;

    Rows(Iterator<Row> rows) {
      this.rows = rows;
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
      if (cells.stream().mapToLong(String::length).sum() > ROW_CHARS_MAX) {
        throw new UnreadableFileException(
            "has more than %d characters in row %d; save the sheet as CSV"
                .formatted(ROW_CHARS_MAX, number));
      }
      return new TableRow(number, cells);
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
