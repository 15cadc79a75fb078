package io.tidemark.http.file.document;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The documents in a CSV file.
 *
 * @param rows the rows that have an ID, including some with problems, so that they can be checked
 *     further
 * @param isEncodingAssumed whether it is not Unicode, and was read as Windows-1252
 * @param warnings what may have been misread, each to follow the file's name
 */
public record DocumentFile(
    List<DocumentRow> rows,
    List<RowProblem> problems,
    boolean isEncodingAssumed,
    List<String> warnings) {

  /** The limits of one file, which is held in memory. */
  public static final int ROWS_MAX = 500_000;

  public static final int BYTES_MAX = 128 << 20;

  private static final int HEADER_SEARCH_CHARS = 64 << 10;

  private static final Set<String> CANCELLED = Set.of("cancelled", "canceled", "void", "voided");

  /** How databases export a missing value. */
  private static final Set<String> NULLS = Set.of("NULL", "\\N");

  /** A long number that a spreadsheet has rounded, or one of its error values. */
  private static final Pattern DAMAGED =
      Pattern.compile("\\d(?:[.,]\\d+)?E\\+\\d\\d|#N/A|#(?:REF|VALUE|NUM|DIV/0)!|#NAME\\?|#{3,}");

  /**
   * What the user says about a file.
   *
   * @param headings the headings that differ from the default; an empty one ignores the column
   */
  public record Hints(
      @Nullable Charset encoding,
      @Nullable DateOrder dateOrder,
      Map<Column, String> headings,
      boolean allowsMissingRefs) {}

  /** Reads a whole file. */
  public static DocumentFile read(InputStream in, Hints hints)
      throws IOException, UnreadableFileException {
    byte[] bytes = in.readNBytes(BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw tooLarge((BYTES_MAX >> 20) + " MiB");
    }
    Charset charset = TextEncoding.of(bytes, hints.encoding());
    Header header =
        Header.find(
            new String(bytes, 0, Math.min(bytes.length, HEADER_SEARCH_CHARS), charset),
            hints.headings());
    List<RowProblem> problems = new ArrayList<>();
    try (Reader reader = TextEncoding.reader(bytes, charset)) {
      var _ = reader.skip(header.offset());
      List<DocumentRow> rows = rows(reader, header, TextEncoding.isValid(bytes, charset), problems);
      List<String> warnings = new ArrayList<>(header.warnings());
      if (header.exported() != null) {
        warnOfDamage(rows, problems, warnings);
        rows = ExportedRows.withoutSharedNotes(rows, warnings::add);
      }
      if (!hints.allowsMissingRefs() && !header.isExport()) {
        rows.stream()
            .filter(row -> row.ref().isEmpty() && row.transaction().isEmpty())
            .forEach(
                row ->
                    problems.add(
                        row.problem("has no ref; fill it in, or pass --allow-missing-refs")));
      }
      return new DocumentFile(
          DateColumn.resolve(rows, hints.dateOrder(), problems),
          problems,
          hints.encoding() == null && charset.equals(TextEncoding.WINDOWS),
          warnings);
    }
  }

  /**
   * An export may have such a ref, but a spreadsheet that keeps the dates may also have made it.
   */
  private static void warnOfDamage(
      List<DocumentRow> rows, List<RowProblem> problems, List<String> warnings) {
    if (problems.isEmpty()) {
      rows.stream()
          .filter(row -> DAMAGED.matcher(row.ref()).matches())
          .findFirst()
          .ifPresent(
              row ->
                  warnings.add(
                      "has the ref '%s' in row %d; if a spreadsheet has saved this file, import the original export instead"
                          .formatted(row.ref(), row.row())));
    }
  }

  /**
   * @param isValid whether the file has no invalid bytes, so that a U+FFFD is part of the text
   */
  private static List<DocumentRow> rows(
      Reader reader, Header header, boolean isValid, List<RowProblem> problems)
      throws IOException, UnreadableFileException {
    List<DocumentRow> rows = new ArrayList<>();
    List<String> headings = null;
    ExportedRows exported = header.exported();
    int line = header.linesAbove();
    try (CsvReader<CsvRecord> csv = Header.parser(header.separator()).ofCsvRecord(reader)) {
      for (CsvRecord record : csv) {
        line = header.linesAbove() + (int) record.getStartingLineNumber();
        List<String> cells = record.getFields();
        List<String> key = List.of(header.cell(cells, Column.ID), header.cell(cells, Column.REF));
        headings = headings == null ? key : headings;
        DocumentRow exact = exported == null ? null : exported.read(cells, line);
        if (exact != null && (isValid || exact.ref().indexOf(TextEncoding.REPLACEMENT) < 0)) {
          rows.add(exact);
        } else if (!key.equals(headings) && !isBlank(cells)) { // Joined files repeat their header.
          add(header, cells, line, rows, problems);
        }
        if (rows.size() > ROWS_MAX || problems.size() > ROWS_MAX) {
          throw tooLarge(ROWS_MAX + " rows");
        }
      }
    } catch (CsvParseException e) {
      throw new UnreadableFileException(
          "is not valid CSV after row %d; look for a quote that is not closed or not doubled"
              .formatted(line));
    }
    return rows;
  }

  private static void add(
      Header header,
      List<String> cells,
      int line,
      List<DocumentRow> rows,
      List<RowProblem> problems) {
    String state = value(header, cells, Column.STATE).toLowerCase(Locale.ROOT);
    DocumentRow row =
        new DocumentRow(
            line,
            value(header, cells, Column.ID),
            value(header, cells, Column.REF),
            value(header, cells, Column.DATE),
            CANCELLED.contains(state) ? "cancelled" : state.equals("issued") ? state : "",
            value(header, cells, Column.TRANSACTION));
    if (cells.size() > header.width() && !isBlank(cells.subList(header.width(), cells.size()))) {
      problems.add(
          row.problem(
              "has %d cells, but the header has %d; put cells that contain the separator in quotes"
                  .formatted(cells.size(), header.width())));
      return;
    }
    if (row.id().isEmpty()) {
      problems.add(row.problem("has no id; fill it in, or remove the row"));
      return;
    }
    if (row.state().isEmpty() && !state.isEmpty()) {
      problems.add(
          row.problem(
              "state '%s' must be issued or cancelled; to ignore the column, pass --column state="
                  .formatted(state)));
    }
    for (String text : List.of(row.ref(), row.transaction())) {
      if (DAMAGED.matcher(text).matches()) {
        problems.add(
            row.problem(
                "'%s' was damaged by a spreadsheet; export the column again as text"
                    .formatted(text)));
      } else if (text.indexOf('\n') >= 0 && text.indexOf(header.separator()) >= 0) {
        problems.add(row.problem("has a cell that contains other rows; look for a stray quote"));
      } else if (text.chars().anyMatch(DocumentFile::isUnreadable)) {
        problems.add(
            row.problem(
                "'%s' has an unreadable character; save the file as UTF-8, or pass --encoding"
                    .formatted(text)));
      }
    }
    rows.add(row);
  }

  private static boolean isUnreadable(int c) {
    return c == TextEncoding.REPLACEMENT || (c < ' ' && !Character.isWhitespace(c));
  }

  private static String value(Header header, List<String> cells, Column column) {
    String text = header.cell(cells, column);
    return NULLS.contains(text) ? "" : text;
  }

  private static boolean isBlank(List<String> cells) {
    return cells.stream().allMatch(cell -> Cells.text(cell).isEmpty());
  }

  private static UnreadableFileException tooLarge(String limit) {
    return new UnreadableFileException(
        "has more than %s; split it, and import the parts one after another".formatted(limit));
  }
}
