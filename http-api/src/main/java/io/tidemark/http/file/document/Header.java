package io.tidemark.http.file.document;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.text.Normalizer;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The header row of a file, which also determines the separator.
 *
 * @param offset the number of characters before it
 * @param linesAbove the number of lines before it
 * @param width the number of its cells
 * @param isExport whether Tidemark wrote the file, whose documents need not have refs
 * @param exported reads the rows that Tidemark wrote; null unless the file has an export's columns
 * @param warnings about columns that may have been missed because of their headings
 */
record Header(
    int offset,
    int linesAbove,
    char separator,
    int width,
    boolean isExport,
    @Nullable ExportedRows exported,
    Map<Column, Integer> positions,
    List<String> warnings) {

  private static final int LINES_ABOVE_MAX = 100;
  private static final String SEPARATORS = ",;\t|";
  private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([^\"\\r\\n])");
  private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

  /**
   * Finds the first row that names the ID column and the ref column.
   *
   * @param start the beginning of the file
   * @param headings the headings that differ from the default
   */
  static Header find(String start, Map<Column, String> headings) throws UnreadableFileException {
    int offset = start.startsWith(TextEncoding.BOM) ? 1 : 0;
    Matcher declaration = DECLARATION.matcher(start).region(offset, start.length());
    String separators = (declaration.lookingAt() ? declaration.group(1) : "") + SEPARATORS;
    Matcher lineEnd = LINE_END.matcher(start);
    for (int line = 0; line <= LINES_ABOVE_MAX; line++) {
      for (int i = 0; i < separators.length(); i++) {
        char separator = separators.charAt(i);
        List<String> cells = firstRow(start.substring(offset), separator);
        if (cells.contains(heading(Column.ID, headings))
            && cells.contains(heading(Column.REF, headings))) {
          Map<Column, Integer> positions = positions(cells, headings);
          return new Header(
              offset,
              line,
              separator,
              cells.size(),
              cells.containsAll(List.of("issued_at", "by")),
              ExportedRows.of(cells, positions),
              positions,
              warnings(cells, positions, headings));
        }
      }
      if (!lineEnd.find()) {
        break;
      }
      offset = lineEnd.end();
    }
    throw new UnreadableFileException(
        "has no header with the columns '%s' and '%s'; add one, or name yours, such as --column id='Invoice no' --column ref=Order"
            .formatted(heading(Column.ID, headings), heading(Column.REF, headings)));
  }

  /** Returns a parser for rows of any width. */
  static CsvReader.CsvReaderBuilder parser(char separator) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .skipEmptyLines(false)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .trimWhitespacesAroundQuotes(true)
        .allowUnclosedQuote(false);
  }

  /** Returns the text of a row's cell; empty if the file or the row lacks the column. */
  String cell(List<String> cells, Column column) {
    Integer position = positions.get(column);
    return position == null || position >= cells.size() ? "" : Cells.text(cells.get(position));
  }

  private static List<String> firstRow(String text, char separator) {
    try {
      return parser(separator).ofCsvRecord(text).stream()
          .limit(1)
          .flatMap(row -> row.getFields().stream())
          .map(Header::normalized)
          .toList();
    } catch (CsvParseException e) {
      return List.of(); // A title need not be valid CSV.
    }
  }

  private static Map<Column, Integer> positions(List<String> cells, Map<Column, String> headings)
      throws UnreadableFileException {
    Map<Column, Integer> positions = new EnumMap<>(Column.class);
    for (Column column : Column.values()) {
      String heading = heading(column, headings);
      int position = heading.isEmpty() ? -1 : cells.indexOf(heading);
      if (position >= 0 && position != cells.lastIndexOf(heading)) {
        throw new UnreadableFileException(
            "has two columns named '%s'; rename or remove one".formatted(heading));
      } else if (position >= 0) {
        positions.put(column, position);
      } else if (headings.containsKey(column) && !heading.isEmpty()) {
        throw new UnreadableFileException(
            "has no column '%s'; check --column %s".formatted(heading, column));
      }
    }
    return positions;
  }

  /** A column "Status" would otherwise be dropped silently, with all its cancellations. */
  private static List<String> warnings(
      List<String> cells, Map<Column, Integer> positions, Map<Column, String> headings) {
    List<String> ignored =
        IntStream.range(0, cells.size())
            .filter(i -> !positions.containsValue(i) && !cells.get(i).isEmpty())
            .mapToObj(i -> "'" + cells.get(i) + "'")
            .toList();
    return Stream.of(Column.DATE, Column.STATE)
        .filter(column -> !positions.containsKey(column) && !headings.containsKey(column))
        .filter(_ -> !ignored.isEmpty())
        .map(
            column ->
                "has no column '%s'; if it is among the ignored columns (%s), pass --column %s=HEADING"
                    .formatted(column, String.join(", ", ignored), column))
        .toList();
  }

  private static String heading(Column column, Map<Column, String> headings) {
    return normalized(headings.getOrDefault(column, column.toString()));
  }

  private static String normalized(String heading) {
    return Normalizer.normalize(Cells.text(heading), Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
  }
}
