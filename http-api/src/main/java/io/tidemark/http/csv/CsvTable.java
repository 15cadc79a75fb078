package io.tidemark.http.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import io.tidemark.http.api.access.TenantUsage;
import io.tidemark.http.api.register.CorrectingDocument;
import io.tidemark.http.api.register.Gap;
import io.tidemark.http.api.register.ListedDocument;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a list as CSV, in parts: the header, then any number of batches of rows.
 *
 * @param <T> the items of the list
 */
public final class CsvTable<T> {

  /** The characters that can start a formula. */
  private static final String FORMULAS = "=+-@\t\r";

  /** Spreadsheets round numbers to 15 digits. */
  private static final long EXACT_MAX = 999_999_999_999_999L;

  private final CsvFormat format;
  private final List<String> columns;
  private final BiConsumer<T, Consumer<List<String>>> rows;

  private CsvTable(CsvFormat format, List<String> columns, Function<T, List<String>> row) {
    this(format, columns, (item, out) -> out.accept(row.apply(item)));
  }

  private CsvTable(
      CsvFormat format, List<String> columns, BiConsumer<T, Consumer<List<String>>> rows) {
    this.format = format;
    this.columns = columns;
    this.rows = rows;
  }

  /** Returns the table of documents. Plain cells are exact, so that they can be imported. */
  public static CsvTable<ListedDocument> documents(CsvFormat format) {
    return documents(format, UnaryOperator.identity());
  }

  /**
   * Returns the table of documents, with {@code who} applied to each principal. In a plain cell, a
   * name that looks like a formula gets an apostrophe.
   */
  public static CsvTable<ListedDocument> documents(CsvFormat format, UnaryOperator<String> who) {
    return new CsvTable<>(
        format,
        List.of(
            "id",
            "ref",
            "transaction",
            "series",
            "period",
            "date",
            "state",
            "issued_at",
            "by",
            "reason",
            "corrects",
            "corrects_namespace",
            "corrected_by"),
        document ->
            Stream.<@Nullable Object>of(
                    document.id(),
                    document.ref(),
                    document.transaction(),
                    document.series(),
                    document.period(),
                    document.date(),
                    document.state(),
                    document.issuedAt(),
                    document.by() == null ? null : name(format, who, document.by()),
                    document.reason(),
                    document.corrects(),
                    document.correctsNamespace(),
                    String.join(", ", CorrectingDocument.marked(document.corrections())))
                .map(value -> format.text(Objects.toString(value, "")))
                .toList());
  }

  /** Returns the table of gaps. A plain cell that looks like a formula gets an apostrophe. */
  public static CsvTable<Gap> gaps(CsvFormat format) {
    return gaps(format, UnaryOperator.identity());
  }

  /** Returns the table of gaps, with {@code who} applied to each principal. */
  public static CsvTable<Gap> gaps(CsvFormat format, UnaryOperator<String> who) {
    return new CsvTable<>(
        format,
        List.of("first", "last", "count", "cause", "reason", "time", "by", "transaction"),
        gap ->
            List.of(
                escaped(format, gap.first()),
                escaped(format, gap.last()),
                gap.count() <= EXACT_MAX
                    ? Long.toString(gap.count())
                    : escaped(format, gap.count()),
                gap.cause(),
                escaped(format, gap.reason()),
                escaped(format, gap.time()),
                escaped(format, gap.by() == null ? null : who.apply(gap.by())),
                escaped(format, gap.transaction())));
  }

  /** Returns the table of usage, with a line for each tenant and day. */
  public static CsvTable<TenantUsage> usage(CsvFormat format) {
    return new CsvTable<>(
        format,
        List.of("tenant", "date", "documents", "imported", "transactions"),
        (usage, out) -> {
          for (TenantUsage.Day day : usage.days()) {
            out.accept(
                List.of(
                    format.text(usage.tenant()),
                    format.text(day.date()),
                    Long.toString(day.documents()),
                    Long.toString(day.imported()),
                    Long.toString(day.transactions())));
          }
        });
  }

  private static String escaped(CsvFormat format, @Nullable Object value) {
    String text = Objects.toString(value, "");
    return format.text(withApostrophe(format, text));
  }

  private static String name(CsvFormat format, UnaryOperator<String> who, String principal) {
    String name = who.apply(principal);
    return name.equals(principal) ? principal : withApostrophe(format, name);
  }

  /** A file for a spreadsheet needs no apostrophe, because it has string constants. */
  private static String withApostrophe(CsvFormat format, String text) {
    return !format.excel() && !text.isEmpty() && FORMULAS.indexOf(text.charAt(0)) >= 0
        ? "'" + text
        : text;
  }

  /** Returns the beginning of the file. */
  public String header() {
    return format.preamble() + lines(List.of(columns));
  }

  /** Returns the lines of these items. */
  public String rows(List<T> items) {
    return lines(items.stream().<List<String>>mapMulti(rows).toList());
  }

  private String lines(List<List<String>> records) {
    StringWriter text = new StringWriter();
    try (CsvWriter writer =
        CsvWriter.builder()
            .fieldSeparator(format.separator())
            .lineDelimiter(LineDelimiter.CRLF)
            .commentCharacter('\0') // The default would quote IDs that begin with '#'.
            .build(text)) {
      records.forEach(writer::writeRecord);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }
}
