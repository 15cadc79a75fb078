package io.tidemark.importer.document;

import io.tidemark.http.api.file.FileLayout;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.Table;
import io.tidemark.importer.table.TableFile;
import io.tidemark.importer.table.TableRow;
import io.tidemark.node.support.UnicodeText;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Streams the documents of a file once, and records everything else in its findings. */
public final class DocumentFile {

  /** A longer row might exceed the size of a request. */
  private static final int ROW_CHARS_MAX = 10_000;

  /** A long number that a spreadsheet has rounded, or one of its error values. */
  private static final Pattern DAMAGED =
      Pattern.compile("\\d(?:[.,]\\d+)?E\\+\\d\\d|#N/A|#(?:REF|VALUE|NUM|DIV/0)!|#NAME\\?|#{3,}");

  private final TableFile file;
  private final ChosenColumns columns;
  private final FileLimits limits;
  private final FileFindings findings;
  private final RowFilter filter;
  private final DateColumn dates;
  private final StateColumns states;
  private final OtherRows otherRows;
  private final UnusedNumbers unusedNumbers;
  private final @Nullable ExportedRows exported;

  /** The latest row with an ID, and why it was left out; its line items share its fate. */
  private String previousId = "";

  private @Nullable SkipReason previousExclusion;

  private DocumentFile(
      TableFile file,
      ChosenColumns columns,
      FileOptions options,
      IdFormat ids,
      FileLimits limits,
      PlausibleDates plausible,
      FileFindings findings) {
    this.file = file;
    this.columns = columns;
    this.limits = limits;
    this.findings = findings;
    this.filter = new RowFilter(columns.header(), options);
    this.dates = new DateColumn(columns, options, ids, plausible, findings);
    this.states = new StateColumns(columns, options, plausible, findings);
    this.unusedNumbers = new UnusedNumbers(columns, ids);
    this.otherRows = new OtherRows(columns, options, ids, dates, findings);
    this.exported = ExportedRows.of(columns);
  }

  /** Finds the table and its columns. If that fails, the findings have the layout so far. */
  public static DocumentFile of(
      TableFile file, FileOptions options, IdFormat ids, FileLimits limits, FileFindings findings)
      throws IOException {
    return of(file, options, ids, limits, LocalDate.now(ZoneOffset.UTC), findings);
  }

  static DocumentFile of(
      TableFile file,
      FileOptions options,
      IdFormat ids,
      FileLimits limits,
      LocalDate today,
      FileFindings findings)
      throws IOException {
    List<Table> tables = file.tables();
    List<String> sheets = SheetChoice.names(tables);
    findings.setLayout(new FileLayout(sheets, null, List.of(), Map.of(), List.of()));
    Header header = SheetChoice.header(tables, options, ids, limits);
    String sheet = header.table().sheet();
    findings.setLayout(new FileLayout(sheets, sheet, header.headings(), Map.of(), List.of()));
    ChosenColumns columns = new ColumnChoice(header, options, ids, limits).choose(findings);
    DocumentFile documents =
        new DocumentFile(file, columns, options, ids, limits, new PlausibleDates(today), findings);
    Map<String, String> chosen = new LinkedHashMap<>();
    columns
        .positions()
        .keySet()
        .forEach(column -> chosen.put(column.toString(), columns.heading(column)));
    findings.setLayout(
        new FileLayout(sheets, sheet, header.headings(), chosen, documents.states.marks()));
    documents.warnOfLayout(options, ids);
    return documents;
  }

  private void warnOfLayout(FileOptions options, IdFormat ids) {
    if (file.isEncodingAssumed()) {
      findings.warn(
          "the file is not UTF-8 and is read as Windows-1252; pass --encoding if that is wrong");
    }
    String ignored = columns.header().quoted(columns.others());
    if (!ignored.isEmpty() && !columns.has(Column.DATE) && options.heading(Column.DATE) == null) {
      findings.warn(
          "the file has no column 'date'; if it is among the ignored columns (%.400s), pass"
              + " --column date=HEADING",
          ignored);
    }
    if (!ignored.isEmpty()
        && !columns.has(Column.STATE)
        && options.heading(Column.STATE) == null
        && states.marks().isEmpty()) {
      findings.warn(
          "the file has no column 'state'; if one of the ignored columns (%.400s) shows"
              + " cancellations, name it with --column or --cancelled-if",
          ignored);
    }
    for (TableRow title : columns.header().titles()) {
      if (ids.fitsExactly(columns.text(title, Column.ID))) {
        findings.warn(
            "row %d is above the header in row %d and is skipped, although it may have an ID",
            title.number(), columns.header().number());
      }
    }
  }

  /** Returns whether Tidemark wrote the file, whose documents need not have refs. */
  public boolean isExport() {
    return columns.header().headings().containsAll(List.of("issued_at", "by"));
  }

  /** Refs and transactions are separate keys, so a ref doesn't stop a transaction of that name. */
  public void warnOfMissingTransactions(FileOptions options) {
    if (options.heading(Column.REF) != null
        && columns.has(Column.REF)
        && columns.position(Column.REF) != columns.position(Column.ID)
        && options.heading(Column.TRANSACTION) == null
        && !columns.has(Column.TRANSACTION)) {
      findings.warn(
          "a transaction for one of these orders would get a second number; if your application"
              + " opens transactions, pass --column transaction='%s' in the final import",
          refHeading());
    }
  }

  public String idHeading() {
    return columns.heading(Column.ID);
  }

  /** Returns the heading of the refs; empty if there is no such column. */
  public String refHeading() {
    return columns.heading(Column.REF);
  }

  /** Returns the names of all columns but the IDs', if neither refs nor transactions are read. */
  public List<String> possibleRefHeadings() throws IOException {
    if (columns.has(Column.REF) || columns.has(Column.TRANSACTION)) {
      return List.of();
    }
    List<TableRow> rows = columns.header().table().firstRows();
    return IntStream.range(0, columns.header().headings().size())
        .filter(i -> i != columns.position(Column.ID))
        .filter(i -> rows.stream().anyMatch(row -> !row.text(i).isEmpty()))
        .boxed()
        .sorted(
            Comparator.comparing((Integer i) -> columns.positions().containsValue(i))
                .thenComparing(i -> Headings.isOtherValue(columns.heading(i))))
        .map(columns::heading)
        .toList();
  }

  /** Returns the heading of {@link DocumentRow#type}; empty if there is no such column. */
  public String typeHeading() {
    return columns.heading(columns.type());
  }

  /** Passes on each row that has an ID, even with a problem, so that it can be checked further. */
  public void read(Consumer<DocumentRow> documents) throws IOException {
    readWithCells((document, _) -> documents.accept(document));
  }

  /** As {@link #read}, but also passes on the row that each document was read from. */
  public void readWithCells(BiConsumer<DocumentRow, TableRow> documents) throws IOException {
    int count = 0;
    long chars = 0;
    try (Stream<TableRow> rows = columns.header().rows()) {
      for (Iterator<TableRow> each = rows.iterator(); each.hasNext(); ) {
        limits.deadline().run();
        TableRow row = each.next();
        DocumentRow document = readRow(row);
        if (document == null) {
          continue;
        }
        chars += document.length();
        if (++count > limits.rowsMax()) {
          throw limits.exceeded(limits.rowsMax() + " rows");
        } else if (chars > limits.textCharsMax()) {
          throw limits.exceeded((limits.textCharsMax() >> 20) + " MiB of text");
        } else if (document.length() > ROW_CHARS_MAX) {
          findings.problem(
              document.row(),
              document.id(),
              "is far too long; look for a quote that is not closed");
        } else {
          documents.accept(document, row);
        }
      }
    }
    states.finish();
    if (count == 0 && !findings.hasProblems()) {
      findings.warn("the file has no rows below its header that are documents");
    }
  }

  private @Nullable DocumentRow readRow(TableRow row) throws IOException {
    Function<Column, String> exact = exported == null ? null : exported.read(row);
    Function<Column, String> cells = exact == null ? column -> columns.text(row, column) : exact;
    String id = cells.apply(Column.ID);
    if (id.isEmpty() && row.filled().isEmpty()) {
      return null;
    }
    SkipReason reason = exact == null ? otherRows.classify(row, id) : null;
    // The cells of a row that is too wide are shifted, so it may only seem to lack a number.
    if ((reason == null || reason == SkipReason.NO_NUMBER) && !checkWidth(row, id)) {
      return null;
    }
    RowState state = null;
    if (reason == null) {
      reason = exclusion(row, id);
      state = reason == null ? state(row, id) : null;
      reason = state == RowState.SKIP ? SkipReason.STATE : reason;
      previousId = id;
      previousExclusion = reason;
    }
    if (reason != null) {
      findings.skip(row.number(), reason);
      return null;
    }
    checkText(row, id, cells.apply(Column.REF), exact != null);
    checkText(row, id, cells.apply(Column.TRANSACTION), exact != null);
    boolean isCancelled = state == RowState.CANCELLED;
    return new DocumentRow(
        row.number(),
        id,
        cells.apply(Column.REF),
        // Many rows have the same date, and all may be in memory at once.
        (exact == null ? dates.read(row, id) : cells.apply(Column.DATE)).intern(),
        isCancelled ? DocumentRow.CANCELLED : state == null ? "" : DocumentRow.ISSUED,
        cells.apply(Column.TRANSACTION),
        isCancelled ? cells.apply(Column.REASON) : "",
        cells.apply(Column.CORRECTS),
        cells.apply(Column.CORRECTS_NAMESPACE),
        row.text(columns.type()));
  }

  private @Nullable RowState state(TableRow row, String id) throws IOException {
    if (id.equals(previousId) || exported != null) {
      return states.read(row, id);
    } else if (unusedNumbers.includes(row, id)) {
      return states.readUnused(row, id);
    }
    RowState state = states.read(row, id);
    if (state != RowState.SKIP) {
      states.count(state == RowState.CANCELLED);
    }
    return state;
  }

  private @Nullable SkipReason exclusion(TableRow row, String id) {
    boolean continues = id.equals(previousId);
    if ((continues && filter.isSilentOn(row))
        ? previousExclusion == SkipReason.WHERE
        : !filter.keeps(row)) {
      return SkipReason.WHERE;
    }
    return (continues
            && previousExclusion == SkipReason.STATE
            && columns.text(row, Column.STATE).isEmpty())
        ? SkipReason.STATE
        : null;
  }

  private boolean checkWidth(TableRow row, String id) {
    int width = columns.header().headings().size();
    for (int i = width; i < row.cells().size() && columns.header().table().sheet() == null; i++) {
      if (!row.text(i).isEmpty()) {
        findings.problem(
            row.number(),
            id,
            "has %d cells, but the header has %d; put cells that contain the separator in quotes"
                .formatted(row.cells().size(), width));
        return false;
      }
    }
    return true;
  }

  private void checkText(TableRow row, String id, String text, boolean isExact) {
    if (text.isEmpty()) {
      return;
    }
    if (isExact
        ? file.hasInvalidBytes() && text.indexOf(UnicodeText.REPLACEMENT) >= 0
        : text.chars().anyMatch(DocumentFile::isUnreadable)) {
      findings.problem(
          row.number(),
          id,
          "'%s' has an unreadable character; save the file as UTF-8, or pass --encoding"
              .formatted(text));
    } else if (isExact) {
      // An export may have such a ref, but a spreadsheet that keeps the dates may have made it.
      if (isDamaged(text)) {
        findings.warn(
            "row %d has '%s'; if a spreadsheet has saved this file, use the original export"
                + " instead",
            row.number(), text);
      }
    } else if (isDamaged(text)) {
      findings.problem(
          row.number(),
          id,
          "'%s' was damaged by a spreadsheet; export the column again as text".formatted(text));
    } else if (columns.header().table().mayContainRows(text)) {
      findings.problem(
          row.number(), id, "has a cell that contains other rows; look for a stray quote");
    }
  }

  static boolean isDamaged(String cell) {
    return DAMAGED.matcher(cell).matches();
  }

  private static boolean isUnreadable(int c) {
    return c == UnicodeText.REPLACEMENT || (c < ' ' && !Character.isWhitespace(c));
  }
}
