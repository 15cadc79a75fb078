package io.tidemark.importer.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.UnreadableFileException;
import io.tidemark.layout.CopiedText;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the column of the IDs. Imported numbers are final, so it never guesses: it takes the column
 * that the user has named, that of Tidemark's own export, or the only one in which any cell fits
 * the namespace's rule. Otherwise it asks. A heading never chooses or excludes a column.
 */
record IdColumn(Header header, FileOptions options, IdFormat ids, RowSample sample) {

  private static final Pattern SEPARATOR = Pattern.compile("[,;|]");

  /** Returns the position. No row can be read without it, so even a comparison must ask. */
  int choose() {
    String named = options.heading(Column.ID);
    if (named != null) {
      return header.require(named, "--column id");
    } else if (header.isExport()) {
      return header.find("id");
    }
    List<Integer> fitting = fitting();
    if (isHeaderADocument(fitting)) {
      throw noHeader();
    } else if (fitting.size() > 1) {
      throw question(
          "has several columns whose cells fit the namespace's IDs (%s); choose one"
              .formatted(header.quoted(fitting)),
          fitting);
    }
    List<Integer> headed = header.positions(Headings::isNumber);
    if (fitting.isEmpty()) {
      return withoutIds(headed);
    } else if (mayFitByChance(fitting.getFirst())) {
      throw question(
          "has only the column %s whose cells fit the namespace's IDs, but these may be other numbers; check the template, or name the documents' column"
              .formatted(header.quoted(fitting)),
          Stream.concat(fitting.stream(), headed.stream()).distinct().toList());
    }
    return fitting.getFirst();
  }

  /** Returns the columns that could have the IDs, the likeliest first. */
  List<Integer> candidates() {
    String named = options.heading(Column.ID);
    return named == null
        ? fitting()
        : Stream.of(header.find(named)).filter(i -> i >= 0 && !sample.rows().isEmpty()).toList();
  }

  private List<Integer> fitting() {
    List<Integer> named = namedForOtherFields();
    return sample.columnsWith(ids).stream()
        .sorted(
            Comparator.<Integer, Boolean>comparing(named::contains).thenComparingInt(this::rank))
        .toList();
  }

  private int rank(int position) {
    String heading = heading(position);
    if (Headings.isOtherValue(heading)) {
      return 3;
    }
    return Headings.mentionsInvoice(heading) ? 0 : Headings.isNumber(heading) ? 1 : 2;
  }

  /** If the template is wrong or the invoices have no numbers yet, orders or amounts still fit. */
  private boolean mayFitByChance(int position) {
    if (sample.hasAny(position, cell -> ids.fitsExactly(cell) && !CopiedText.isDigits(cell))) {
      return false;
    }
    String heading = heading(position);
    return Headings.isOtherValue(heading)
        || (namedForOtherFields().contains(position) && !Headings.isNumber(heading))
        || (!Headings.isInvoiceNumber(heading)
            && !header.positions(Headings::isInvoiceNumber).isEmpty());
  }

  /** A list without any numbers is read as empty. Others may be those of a former template. */
  private int withoutIds(List<Integer> headed) {
    List<Integer> numbered =
        headed.stream().filter(i -> sample.hasAny(i, IdFormat::hasDigit)).toList();
    if (!numbered.isEmpty()) {
      throw question(
          "has no column whose cells fit the namespace's IDs; check the template, or name the"
              + " documents' column",
          numbered);
    }
    return headed.stream().findFirst().orElseThrow(IdColumn::noHeader);
  }

  private UnreadableFileException question(String doubt, List<Integer> answers) {
    return new UnreadableFileException(
        doubt + " with --column id=HEADING",
        SuggestedOption.question(
            "column",
            answers.stream().map(i -> "id=" + header.name(i)).toList(),
            "assumes that this column has each document's id"));
  }

  /** Detects a document that was taken for the header, by the IDs that would be left out. */
  private boolean isHeaderADocument(List<Integer> fitting) {
    if (fitting.isEmpty()) {
      return header.headings().stream().flatMap(SEPARATOR::splitAsStream).anyMatch(this::isId);
    }
    Predicate<Integer> continuesAbove =
        i -> ids.fits(heading(i)) || !new TitleNumbers(sample, i, ids).include(idsAbove(i));
    return !header.isMissing()
        && fitting.stream().map(this::heading).noneMatch(Headings::isNumber)
        && (fitting.stream().map(this::heading).allMatch(String::isEmpty)
            || fitting.stream().anyMatch(continuesAbove));
  }

  private List<TitleNumbers.Cell> idsAbove(int position) {
    List<String> headings = header.headings();
    return header.titles().stream()
        .filter(row -> isId(row.text(position)))
        .map(row ->
            new TitleNumbers.Cell(
                row,
                position,
                row.filled().size() == 2 && headings.size() > 2,
                headings.stream().filter(Headings::isUsual).count() > 1))
        .toList();
  }

  private boolean isId(String cell) {
    return IdFormat.hasDigit(cell) && ids.fitsExactly(cell);
  }

  private List<Integer> namedForOtherFields() {
    return Stream.of(Column.values())
        .flatMap(column -> Stream.ofNullable(options.heading(column)))
        .map(header::find)
        .toList();
  }

  private String heading(int position) {
    return header.headings().get(position);
  }

  static UnreadableFileException noHeader() {
    return new UnreadableFileException(
        "has no header above a column whose cells fit the namespace's IDs; add one, check the"
            + " template, or name the column, such as --column id='Invoice no'");
  }
}
