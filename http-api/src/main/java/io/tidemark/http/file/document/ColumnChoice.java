package io.tidemark.http.file.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.file.table.FileLimits;
import io.tidemark.http.file.table.TableRow;
import io.tidemark.http.file.table.UnreadableFileException;
import io.tidemark.layout.CopiedText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the columns that the user has not named, by their headings and their first cells. */
final class ColumnChoice {

  private static final int SAMPLE_ROWS_MAX = 500;
  private static final int SAMPLE_CHARS_MAX = 500_000;
  private static final Pattern SEPARATOR = Pattern.compile("[,;|]");

  private final Header header;
  private final FileOptions options;
  private final IdFormat ids;
  private final FileLimits limits;
  private final List<TableRow> sample = new ArrayList<>();

  ColumnChoice(Header header, FileOptions options, IdFormat ids, FileLimits limits)
      throws IOException {
    this.header = header;
    this.options = options;
    this.ids = ids;
    this.limits = limits;
    RowFilter filter = new RowFilter(header, options);
    try (Stream<TableRow> rows = header.rows()) {
      long chars = 0;
      for (Iterator<TableRow> each = rows.iterator();
          sample.size() < SAMPLE_ROWS_MAX && chars < SAMPLE_CHARS_MAX && each.hasNext(); ) {
        TableRow row = each.next();
        if (filter.keeps(row) && !row.filled().isEmpty() && !row.isRuledLine()) {
          sample.add(row);
          chars += row.cells().stream().mapToLong(cell -> cell.length() + 1L).sum();
        }
      }
    }
  }

  /** Returns the columns, or throws if that of the IDs is missing or ambiguous. */
  ChosenColumns choose() {
    Map<Column, Integer> positions = new EnumMap<>(Column.class);
    for (Column column : Column.values()) {
      int position = position(column);
      if (position >= 0) {
        positions.put(column, position);
      }
    }
    if (options.heading(Column.ID) == null
        && isHeaderADocument(positions.getOrDefault(Column.ID, -1))) {
      throw noHeader();
    }
    if (options.mapsStates()
        && !positions.containsKey(Column.STATE)
        && cancellations().isEmpty()
        && options.cancelledIf().isEmpty()) {
      throw new UnreadableFileException(
          "has no column for the words of --state; name it with --column state=HEADING");
    }
    int type = withHeadings(Headings.TYPE).findFirst().orElse(-1);
    return new ChosenColumns(
        header,
        positions,
        type,
        cancellations().stream().filter(i -> !positions.containsValue(i)).toList());
  }

  /** Detects a document that was taken for the header, by the IDs that would be left out. */
  private boolean isHeaderADocument(int idColumn) {
    Predicate<String> isId = cell -> IdFormat.hasDigit(cell) && ids.fitsExactly(cell);
    List<String> headings = header.headings();
    if (count(idColumn, ids::fits) > 0) {
      return withHeadings(Headings.DOCUMENT_NUMBER, Headings.NUMBER, Headings.KEY)
              .noneMatch(i -> i == idColumn)
          && header.titles().stream().map(row -> row.text(idColumn)).anyMatch(isId);
    }
    return headings.stream().flatMap(SEPARATOR::splitAsStream).anyMatch(isId)
        || (!header.titles().isEmpty()
            && IntStream.range(0, headings.size())
                .anyMatch(i -> headings.get(i).isEmpty() && count(i, isId) > 0));
  }

  /** Returns whether any of the first rows has an ID. */
  boolean hasIds() {
    String named = options.heading(Column.ID);
    return named == null ? !fittingIds().isEmpty() : header.find(named) >= 0 && !sample.isEmpty();
  }

  private int position(Column column) {
    String named = options.heading(column);
    if (named != null) {
      return named.isEmpty() ? -1 : header.require(named, "--column " + column);
    }
    // A file that was made for Tidemark has the columns' own names. Elsewhere, they mean other
    // things.
    int own = header.find(column.toString());
    boolean isOwnLayout = own >= 0 && header.find("id") >= 0 && header.find("ref") >= 0;
    return switch (column) {
      case ID ->
          (isOwnLayout
                  && (count(own, ids::fits) > 0
                      || withHeadings(Headings.DOCUMENT_NUMBER, Headings.NUMBER)
                          .findAny()
                          .isEmpty()))
              ? own
              : id();
      case DATE -> isOwnLayout ? own : date(own);
      case STATE -> (isOwnLayout && count(own, Vocabulary::isStatus) > 0) ? own : state();
      case TRANSACTION ->
          (options.heading(Column.REF) != null || header.find("ref") >= 0 || header.find("id") >= 0)
              ? own
              : -1;
      case REF, REASON, CORRECTS, CORRECTS_NAMESPACE -> own;
    };
  }

  private int id() {
    List<Integer> candidates = fittingIds();
    if (candidates.isEmpty()) {
      // The rows' problems will say more than a refusal of the file.
      List<Integer> headed =
          withHeadings(Headings.DOCUMENT_NUMBER, Headings.NUMBER, Headings.KEY).toList();
      return preferring(headed, i -> count(i, IdFormat::hasDigit) > 0).stream()
          .findFirst()
          .orElseThrow(ColumnChoice::noHeader);
    }
    candidates = preferring(candidates, i -> has(i, Headings.DOCUMENT_NUMBER));
    candidates = preferring(candidates, i -> has(i, Headings.NUMBER) && !countsRows(i));
    candidates =
        preferring(
            candidates,
            i -> count(i, cell -> ids.fitsExactly(cell) && !CopiedText.isDigits(cell)) > 0);
    if (candidates.size() > 1) {
      List<String> values =
          candidates.stream()
              .sorted(Comparator.comparing(this::countsRows))
              .map(i -> "id=" + header.headings().get(i))
              .toList();
      throw new UnreadableFileException(
          "has several columns whose cells fit the namespace's IDs (%s); choose one with --column id=HEADING"
              .formatted(header.quoted(candidates)),
          SuggestedOption.likely("column", values, "assumes that this column has the numbers"));
    }
    if (!header.isMissing()
        && ids.fits(header.headings().get(candidates.getFirst()))
        && !Headings.isUsual(header.headings().get(candidates.getFirst()))) {
      throw noHeader();
    }
    return candidates.getFirst();
  }

  static UnreadableFileException noHeader() {
    return new UnreadableFileException(
        "has no header above a column whose cells fit the namespace's IDs; add one, check the"
            + " template, or name the column, such as --column id='Invoice no'");
  }

  /** Leaves out columns with few IDs, such as one in which credit notes name their invoices. */
  private List<Integer> fittingIds() {
    Map<Integer, Long> counts = new LinkedHashMap<>();
    for (int i : header.positions(heading -> !Headings.OTHER_NUMBER.includes(heading))) {
      if (!has(i, Headings.CANCELLATION)
          && !has(i, Headings.DOCUMENT_DATE)
          && !has(i, Headings.DATE)
          && !has(i, Headings.BOOKING_DATE)) {
        counts.put(i, count(i, ids::fits));
      }
    }
    long most = counts.values().stream().max(Long::compare).orElse(0L);
    counts
        .entrySet()
        .removeIf(
            each ->
                each.getValue() == 0
                    || (each.getValue() * 2 <= most
                        && !has(each.getKey(), Headings.DOCUMENT_NUMBER)
                        && !has(each.getKey(), Headings.NUMBER)));
    // If the invoice numbers don't fit, the template is wrong, and other plain numbers won't do.
    if (withHeadings(Headings.DOCUMENT_NUMBER)
        .anyMatch(i -> !counts.containsKey(i) && count(i, IdFormat::hasDigit) > 0)) {
      counts
          .keySet()
          .removeIf(i -> !has(i, Headings.DOCUMENT_NUMBER) && count(i, CopiedText::isDigits) > 0);
    }
    return List.copyOf(counts.keySet());
  }

  private boolean countsRows(int position) {
    return IntStream.range(0, Math.min(sample.size(), 3))
        .allMatch(i -> sample.get(i).text(position).equals(Integer.toString(i + 1)));
  }

  private int date(int otherwise) {
    if (header.isMissing()) {
      List<Integer> dated =
          header.positions(_ -> true).stream()
              .filter(
                  i ->
                      count(i, cell -> OtherRows.STAMP.matcher(cell).lookingAt() && !ids.fits(cell))
                              * 2
                          > sample.size())
              .toList();
      return dated.size() == 1 ? dated.getFirst() : otherwise;
    }
    return withHeadings(Headings.DOCUMENT_DATE, Headings.DATE, Headings.BOOKING_DATE)
        .filter(i -> count(i, DateText::isDate) > 0)
        .findFirst()
        .orElse(otherwise);
  }

  /** "State" may be part of an address, and a status may have any heading. */
  private int state() {
    Predicate<String> isStatus = cell -> options.stateOf(cell) != null || Vocabulary.isStatus(cell);
    Predicate<Integer> hasStatus = i -> count(i, isStatus.or(Vocabulary::mentionsCancelling)) > 0;
    return withHeadings(Headings.STATUS)
        .filter(hasStatus)
        .findFirst()
        .or(
            () ->
                withHeadings(Headings.STATUS)
                    .filter(
                        i ->
                            !header.headings().get(i).equalsIgnoreCase("state")
                                && count(i, _ -> true) > 0)
                    .findFirst())
        .or(() -> withHeadings(Headings.OTHER_STATUS).filter(hasStatus).findFirst())
        .or(
            () ->
                header.positions(_ -> true).stream()
                    .filter(i -> !hasMarks(i) && count(i, isStatus) * 2 > sample.size())
                    .findFirst())
        .or(() -> withHeadings(Headings.STATUS).filter(i -> !isRegion(i)).findFirst())
        .orElse(-1);
  }

  private boolean hasMarks(int position) {
    return has(position, Headings.CANCELLATION) && options.detectsCancellations();
  }

  private boolean isRegion(int position) {
    return count(position, _ -> true) > 0
        && !header.positions(heading -> heading.matches("(?i)city|zip.*|country")).isEmpty();
  }

  private List<Integer> cancellations() {
    return Stream.concat(
            withHeadings(Headings.CANCELLATION),
            withHeadings(Headings.SHORT_CANCELLATION)
                .filter(
                    i ->
                        count(
                                i,
                                cell ->
                                    !cell.equalsIgnoreCase("x")
                                        && !cell.equals(header.headings().get(i)))
                            == 0))
        .toList();
  }

  private static List<Integer> preferring(List<Integer> candidates, Predicate<Integer> better) {
    List<Integer> preferred = candidates.stream().filter(better).toList();
    return preferred.isEmpty() ? candidates : preferred;
  }

  private Stream<Integer> withHeadings(Headings... bestFirst) {
    return Stream.of(bestFirst).flatMap(kind -> header.positions(kind::includes).stream());
  }

  private boolean has(int position, Headings kind) {
    return kind.includes(header.headings().get(position));
  }

  private long count(int position, Predicate<String> test) {
    limits.deadline().run();
    return sample.stream()
        .map(row -> row.text(position))
        .filter(cell -> !cell.isEmpty() && test.test(cell))
        .count();
  }
}
