package io.tidemark.importer.document;

import io.tidemark.importer.table.TableRow;
import io.tidemark.layout.CopiedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the columns that could hold a field, the likeliest first. A heading that names the invoice
 * excludes a general one such as "Date", which excludes one about something else, such as "Order
 * date". Neither a column's position nor its empty cells exclude it.
 */
final class ColumnCandidates {

  private static final Pattern COUNTER = Pattern.compile("[1-9]\\d{0,17}");
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(?:[.,]\\d{3})*(?:[.,]\\d+)?");

  /** How many different texts, such as "-" or "pending", may stand for a missing number. */
  private static final int PLACEHOLDERS_MAX = 3;

  private final Header header;
  private final FileOptions options;
  private final IdFormat ids;
  private final RowSample sample;
  private @Nullable List<Integer> fittingIds;

  ColumnCandidates(Header header, FileOptions options, IdFormat ids, RowSample sample) {
    this.header = header;
    this.options = options;
    this.ids = ids;
    this.sample = sample;
  }

  /** Returns nothing if no column of a foreign layout fits the template. */
  List<Integer> numbers() {
    List<Integer> likely = likelyNumbers();
    List<Integer> preferred = preferring(likely, i -> !isNamedByUser(i) || isCertain(i));
    // The numbers may serve as refs too, so naming a column doesn't exclude it by itself.
    return union(
        preferred, those(likely, named -> preferred.stream().noneMatch(i -> excludes(i, named))));
  }

  /** Returns whether a column clearly has the numbers, and not one that the user has named. */
  private boolean excludes(int position, int named) {
    return isCertain(position)
        || (namesDocument(position)
            && !repeats(position)
            && !namesDocument(named)
            && !isHeadedAsNumber(named));
  }

  private boolean namesDocument(int position) {
    return isAboutInvoices(position)
        || has(position, Headings.DOCUMENT_NUMBER)
        || has(position, Headings.RECEIPT_NUMBER);
  }

  /**
   * Returns whether a column may have other numbers than the documents', although no candidate
   * differs from it: the user has named it for another field, or the invoices' column has no IDs.
   */
  boolean isDoubtful(int position) {
    if (!fittingIds().contains(position) || isCertain(position)) {
      return false;
    } else if (isHeadedAsNumber(position)) {
      return isNamedByUser(position) && fittingIds().size() > 1;
    }
    return isNamedByUser(position)
        || header.headed(Headings.DOCUMENT_NUMBER, Headings.KEY).stream()
            .anyMatch(i -> isAboutInvoices(i) && !fittingIds().contains(i));
  }

  /** Such a column has the documents' numbers, even if they serve as their refs too. */
  private boolean isCertain(int position) {
    return sample.count(position, ids::isUnmistakable) > 0
        || (has(position, Headings.DOCUMENT_NUMBER) && isAboutInvoices(position));
  }

  private List<Integer> likelyNumbers() {
    List<Integer> fitting = fittingIds();
    int own = header.find("id");
    if (isOwnLayout()
        && (sample.count(own, ids::fits) > 0
            || header.headed(Headings.DOCUMENT_NUMBER, Headings.NUMBER).isEmpty())) {
      // A database table has these headings too, and its id is only a key.
      boolean mayBeKey = sample.count(own, cell -> ids.fitsExactly(cell) && !isCounter(cell)) == 0;
      return union(those(fitting, i -> mayBeKey && i != own && isHeadedAsNumber(i)), List.of(own));
    } else if (fitting.size() < 2) {
      return fitting;
    }
    List<Integer> named = those(fitting, i -> has(i, Headings.DOCUMENT_NUMBER));
    return preferring(
            named.isEmpty() ? generalNumbers(fitting) : named,
            i -> sample.count(i, cell -> ids.fitsExactly(cell) && !CopiedText.isDigits(cell)) > 0)
        .stream()
        .sorted(
            Comparator.comparing((Integer i) -> !varies(i))
                .thenComparing(i -> countsUp(i) || countsDown(i)))
        .toList();
  }

  /** "No." may count the rows, and "Invoice ID" may be a database key, so neither is certain. */
  private List<Integer> generalNumbers(List<Integer> fitting) {
    List<Integer> general = those(fitting, i -> has(i, Headings.NUMBER) && !countsUp(i));
    if (general.isEmpty()) {
      return fitting;
    }
    boolean mayCountRows = general.stream().allMatch(this::countsDown);
    return union(
        general,
        those(
            fitting,
            i ->
                (has(i, Headings.KEY) && Headings.hasPrefix(heading(i)))
                    || (isAboutInvoices(i) && !repeats(i))
                    || (mayCountRows && varies(i))));
  }

  /** Returns what a question offers: the candidates, and then every other column that fits. */
  List<Integer> offeredNumbers() {
    return union(numbers(), fittingIds()).stream()
        .sorted(Comparator.comparing(this::isNamedByUser))
        .toList();
  }

  /** Returns the columns that have IDs, however few of their cells are filled. */
  List<Integer> fittingIds() {
    if (fittingIds == null) {
      fittingIds = findFittingIds();
    }
    return fittingIds;
  }

  private List<Integer> findFittingIds() {
    List<Integer> possible =
        header.positions(heading ->
            Stream.of(
                    Headings.OTHER_NUMBER,
                    Headings.CANCELLATION,
                    Headings.DOCUMENT_DATE,
                    Headings.DATE,
                    Headings.BOOKING_DATE)
                .noneMatch(kind -> kind.includes(heading)));
    Map<Integer, Long> counts = new HashMap<>();
    possible.forEach(i -> counts.put(i, sample.count(i, ids::fits)));
    long most = counts.values().stream().max(Long::compare).orElse(0L);
    Predicate<Integer> isFull = i -> counts.getOrDefault(i, 0L) * 2 > most;
    // Beside such IDs, a few others are those that credit notes name.
    boolean areFound =
        possible.stream().anyMatch(isFull.and(i -> sample.count(i, ids::isUnmistakable) > 0));
    List<Integer> kept =
        those(
            possible,
            isFull
                .or(i -> has(i, Headings.DOCUMENT_NUMBER) || has(i, Headings.NUMBER))
                .or(i -> !areFound && (isAboutInvoices(i) || !hasOtherValues(i))));
    Set<Integer> late =
        sample.matchingLater(those(kept, i -> counts.getOrDefault(i, 0L) == 0), ids::fits);
    List<Integer> fitting = those(kept, i -> counts.getOrDefault(i, 0L) > 0 || late.contains(i));
    // If the invoice numbers don't fit, the template is wrong, and other plain numbers won't do.
    return header.headed(Headings.DOCUMENT_NUMBER).stream()
            .anyMatch(i -> !fitting.contains(i) && sample.count(i, IdFormat::hasDigit) > 0)
        ? those(
            fitting,
            i -> has(i, Headings.DOCUMENT_NUMBER) || sample.count(i, CopiedText::isDigits) == 0)
        : fitting;
  }

  /** Recognizes names, notes and amounts, of which some fit by chance. */
  private boolean hasOtherValues(int position) {
    return distinct(position, cell -> !ids.fits(cell))
        > Math.max(PLACEHOLDERS_MAX, distinct(position, ids::fits));
  }

  private boolean isAboutInvoices(int position) {
    return Headings.mentionsInvoice(heading(position));
  }

  boolean isHeadedAsNumber(int position) {
    return header
        .headed(Headings.DOCUMENT_NUMBER, Headings.NUMBER, Headings.KEY)
        .contains(position);
  }

  private boolean varies(int position) {
    return distinct(position, ids::fits) > 1;
  }

  /** Recognizes a year, a type or a line's number. A zero may stand for a missing number. */
  private boolean repeats(int position) {
    Predicate<String> isId = cell -> !cell.equals("0") && ids.fits(cell);
    long count = sample.count(position, isId);
    return count > 0 && distinct(position, isId) * 2 <= count;
  }

  private long distinct(int position, Predicate<String> test) {
    return sample.cells(position).filter(test).distinct().count();
  }

  private boolean countsUp(int position) {
    return IntStream.range(0, Math.min(sample.rows().size(), 3))
        .allMatch(i -> sample.rows().get(i).text(position).equals(Integer.toString(i + 1)));
  }

  private boolean countsDown(int position) {
    List<String> counters = sample.cells(position).filter(ColumnCandidates::isCounter).toList();
    // Numbers that begin with 1, or with 2 and 1, don't count the many rows that follow.
    if (counters.size() < 2 || Long.parseLong(counters.getFirst()) * 2 <= counters.size()) {
      return false;
    }
    long previous = 0;
    try (Stream<TableRow> rows = sample.wholeTable()) {
      for (Iterator<TableRow> each = rows.iterator(); previous != 1 && each.hasNext(); ) {
        String cell = each.next().text(position);
        if (isCounter(cell)) {
          if (previous != 0 && Long.parseLong(cell) != previous - 1) {
            return false;
          }
          previous = Long.parseLong(cell);
        }
      }
    }
    return previous == 1;
  }

  static boolean isCounter(String cell) {
    return COUNTER.matcher(cell).matches();
  }

  List<Integer> dates() {
    if (header.isMissing()) {
      List<Integer> dated =
          those(
              header.positions(_ -> true),
              i ->
                  sample.hasMostly(
                      i, cell -> OtherRows.STAMP.matcher(cell).lookingAt() && !ids.fits(cell)));
      return dated.size() == 1 ? dated : List.of();
    }
    List<Integer> own = those(List.of(header.find("date")), i -> i >= 0);
    List<Integer> named =
        preferring(dated(Headings.DOCUMENT_DATE), i -> Headings.mentionsInvoice(heading(i)));
    if (isOwnLayout() && !own.isEmpty()) {
      return union(own, named);
    } else if (!named.isEmpty()) {
      return named;
    }
    List<Integer> usual =
        preferring(dated(Headings.DATE, Headings.BOOKING_DATE), i -> has(i, Headings.DATE));
    // In what remains of an export, issued_at is the time of recording.
    boolean isFromExport =
        header.headings().containsAll(List.of("id", "date", "issued_at"))
            && header.headed(Headings.DOCUMENT_NUMBER, Headings.NUMBER).isEmpty();
    return (usual.isEmpty() || isFromExport)
        ? own
        : union(
            usual,
            those(
                header.positions(Headings::resemblesDocumentDate),
                i -> hasDatesLike(i, usual.getFirst())));
  }

  /** Numbers count as dates only in a file that writes its other dates as numbers too. */
  private boolean hasDatesLike(int position, int dated) {
    if (isHeadedAsNumber(position) || has(position, Headings.OTHER_NUMBER)) {
      return false;
    }
    boolean areNumbers = !sample.hasAny(dated, this::isFullDate);
    return sample.hasAny(
        position, cell -> areNumbers ? !DateText.days(cell).isEmpty() : isFullDate(cell));
  }

  private List<Integer> dated(Headings... kinds) {
    return those(header.headed(kinds), i -> sample.hasAny(i, DateText::isDate));
  }

  /** Without a usual heading, a number is more likely an amount than a serial date. */
  boolean isFullDate(String cell) {
    return IdFormat.hasDigit(cell)
        && !NUMBER.matcher(cell).matches()
        && !DateText.days(cell).isEmpty()
        && !ids.fits(cell);
  }

  /** "State" may be part of an address, and a status may have any heading. */
  List<Integer> statuses() {
    Predicate<String> isStatus = cell -> options.stateOf(cell) != null || Vocabulary.isStatus(cell);
    List<Integer> headed = header.headed(Headings.STATUS);
    List<Integer> understood =
        those(
            header.headed(Headings.STATUS, Headings.OTHER_STATUS),
            i -> sample.hasAny(i, isStatus.or(Vocabulary::mentionsCancelling)));
    List<Integer> usual = those(understood, headed::contains);
    List<Integer> named = those(usual, i -> Headings.hasPrefix(heading(i)));
    if (!named.isEmpty()) {
      return named;
    }
    int own = header.find("state");
    List<Integer> general =
        union(
            preferring(usual, i -> i == own && isOwnLayout()),
            those(headed, i -> i != own && sample.hasAny(i, _ -> true)),
            those(understood, i -> Headings.isDocumentStatus(heading(i))));
    if (!general.isEmpty()) {
      return general;
    }
    List<Integer> similar =
        understood.isEmpty()
            ? those(header.positions(_ -> true), i -> !hasMarks(i) && sample.hasMostly(i, isStatus))
            : understood;
    return similar.isEmpty() ? those(headed, i -> !isRegion(i)) : similar;
  }

  private boolean hasMarks(int position) {
    return has(position, Headings.CANCELLATION) && options.detectsCancellations();
  }

  private boolean isRegion(int position) {
    return sample.count(position, _ -> true) > 0
        && !header.positions(heading -> heading.matches("(?i)city|zip.*|country")).isEmpty();
  }

  /** Returns the unread columns in which most documents have a key of their own. */
  List<Integer> refs(ChosenColumns columns) {
    return those(columns.others(), i -> !has(i, Headings.OTHER_NUMBER) && hasKeys(i, columns));
  }

  private boolean hasKeys(int position, ChosenColumns columns) {
    Map<String, String> owners = new HashMap<>();
    for (TableRow row : sample.rows()) {
      String id = columns.text(row, Column.ID);
      String cell = row.text(position);
      boolean isAmount = NUMBER.matcher(cell).matches() && !CopiedText.isDigits(cell);
      if (IdFormat.hasDigit(cell)
          && !isAmount
          && !isFullDate(cell)
          && ids.fits(id)
          && !owners.computeIfAbsent(cell, _ -> id).equals(id)) {
        return false;
      }
    }
    return owners.size() * 2L
        >= Math.max(
            1, sample.cells(columns.position(Column.ID)).filter(ids::fits).distinct().count());
  }

  /** A file that was made for Tidemark has the columns' own names. */
  private boolean isOwnLayout() {
    return Stream.of("id", "ref")
        .noneMatch(name -> header.positions(name::equalsIgnoreCase).isEmpty());
  }

  private boolean isNamedByUser(int position) {
    return Stream.of(Column.values())
        .flatMap(column -> Stream.ofNullable(options.heading(column)))
        .anyMatch(heading -> header.find(heading) == position);
  }

  private boolean has(int position, Headings kind) {
    return kind.includes(heading(position));
  }

  private String heading(int position) {
    return header.headings().get(position);
  }

  private static List<Integer> preferring(List<Integer> positions, Predicate<Integer> better) {
    List<Integer> preferred = those(positions, better);
    return preferred.isEmpty() ? positions : preferred;
  }

  private static List<Integer> those(List<Integer> positions, Predicate<Integer> test) {
    return positions.stream().filter(test).toList();
  }

  @SafeVarargs
  private static List<Integer> union(List<Integer>... lists) {
    List<Integer> all = new ArrayList<>();
    for (List<Integer> list : lists) {
      all.addAll(list);
    }
    return all.stream().distinct().toList();
  }
}
