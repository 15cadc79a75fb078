package io.tidemark.importer.document;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the columns that could hold the date or the status, the likeliest first. A heading that
 * names the invoice excludes a general one such as "Date", which excludes one about something else,
 * such as "Order date". Neither a column's position nor its empty cells exclude it.
 */
final class ColumnCandidates {

  private static final Pattern NUMBER = Pattern.compile("-?\\d+(?:[.,]\\d{3})*(?:[.,]\\d+)?");

  private final Header header;
  private final FileOptions options;
  private final IdFormat ids;
  private final RowSample sample;

  ColumnCandidates(Header header, FileOptions options, IdFormat ids, RowSample sample) {
    this.header = header;
    this.options = options;
    this.ids = ids;
    this.sample = sample;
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
    if (Headings.isNumber(heading(position)) || has(position, Headings.OTHER_NUMBER)) {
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

  /** A file that was made for Tidemark has the columns' own names. */
  private boolean isOwnLayout() {
    return Stream.of("id", "ref")
        .noneMatch(name -> header.positions(name::equalsIgnoreCase).isEmpty());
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
