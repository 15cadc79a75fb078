package io.tidemark.importer.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A text read as CSV with one separator. */
record SeparatedValues(TextFile file, char separator) implements Table {

  private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
  private static final int CELL_CHARS_MAX = 1 << 20;

  /** Parses from each line on its own, because a title need not be valid CSV. */
  @Override
  public List<TableRow> firstRows() {
    List<TableRow> rows = new ArrayList<>();
    Matcher lineEnd = LINE_END.matcher(file.start());
    rows.add(new TableRow(1, firstCells(file.start())));
    while (rows.size() < FIRST_ROWS_MAX && lineEnd.find()) {
      rows.add(new TableRow(rows.size() + 1, firstCells(file.start().substring(lineEnd.end()))));
    }
    return rows;
  }

  private List<String> firstCells(String text) {
    try {
      return parser().ofCsvRecord(text).stream()
          .findFirst()
          .map(CsvRecord::getFields)
          .orElse(List.of());
    } catch (CsvParseException e) {
      return List.of();
    }
  }

  @Override
  public Stream<TableRow> rowsFrom(int number) throws IOException {
    return file.rowsFrom(
        number,
        reader -> new Records(parser().ofCsvRecord(reader).iterator(), number - 1).stream());
  }

  @Override
  public boolean mayContainRows(String cell) {
    return cell.indexOf('\n') >= 0 && cell.indexOf(separator) >= 0;
  }

  private CsvReader.CsvReaderBuilder parser() {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .commentCharacter(separator == '#' ? '!' : '#') // Unused, but must not be the separator.
        .maxBufferSize(CELL_CHARS_MAX)
        .skipEmptyLines(false)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .trimWhitespacesAroundQuotes(true)
        .allowUnclosedQuote(false);
  }

  private static final class Records implements RowCursor {
    private final Iterator<CsvRecord> records;
    private final int linesAbove;
    private int line;

    Records(Iterator<CsvRecord> records, int linesAbove) {
      this.records = records;
      this.linesAbove = linesAbove;
      this.line = linesAbove;
    }

    @Override
    public @Nullable TableRow next() {
      try {
        if (!records.hasNext()) {
          return null;
        }
        CsvRecord record = records.next();
        line = linesAbove + (int) record.getStartingLineNumber();
        return new TableRow(line, record.getFields());
      } catch (CsvParseException e) {
        throw new UnreadableFileException(
            "is not valid CSV after row %d; look for a quote that is not closed or not doubled"
                .formatted(line));
      }
    }
  }
}
