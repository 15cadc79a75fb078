package io.tidemark.importer.document;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.importer.table.TableRow;
import io.tidemark.importer.table.UnreadableFileException;
import java.io.IOException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the columns that the user has not named. If the date or the status has several {@link
 * ColumnCandidates} and they disagree in any row, the user must choose.
 */
final class ColumnChoice {

  private final Header header;
  private final FileOptions options;
  private final IdFormat ids;
  private final RowSample sample;
  private final IdColumn idColumn;
  private final ColumnCandidates candidates;

  ColumnChoice(Header header, FileOptions options, IdFormat ids, FileLimits limits)
      throws IOException {
    this.header = header;
    this.options = options;
    this.ids = ids;
    this.sample = new RowSample(header, options, limits);
    this.idColumn = new IdColumn(header, options, ids, sample);
    this.candidates = new ColumnCandidates(header, options, ids, sample);
  }

  /** Returns the columns, or throws if that of the IDs is missing or ambiguous. */
  ChosenColumns choose(FileFindings findings) {
    int id = idColumn.choose();
    Map<Column, Integer> positions = new EnumMap<>(Column.class);
    for (Column column : Column.values()) {
      int position = named(column).orElseGet(() -> detect(column, id, findings));
      if (position >= 0) {
        positions.put(column, position);
      }
    }
    if (options.mapsStates()
        && !positions.containsKey(Column.STATE)
        && cancellations().isEmpty()
        && options.cancelledIf().isEmpty()) {
      throw new UnreadableFileException(
          "has no column for the words of --state; name it with --column state=HEADING");
    }
    int type = header.headed(Headings.TYPE).stream().findFirst().orElse(-1);
    return new ChosenColumns(
        header,
        positions,
        type,
        cancellations().stream().filter(i -> !positions.containsValue(i)).toList());
  }

  /** Returns whether the table may have IDs. */
  boolean hasIds() {
    return !idColumn.candidates().isEmpty();
  }

  /** Returns whether these numbers above the header only describe the table. */
  boolean areTitles(List<TitleNumbers.Cell> cells) {
    int id = idColumn.candidates().stream().findFirst().orElse(-1);
    return new TitleNumbers(sample, id, ids).include(cells);
  }

  private Optional<Integer> named(Column column) {
    return Optional.ofNullable(options.heading(column))
        .map(heading -> heading.isEmpty() ? -1 : header.require(heading, "--column " + column));
  }

  private int detect(Column column, int id, FileFindings findings) {
    int own = header.find(column.toString());
    return switch (column) {
      case ID -> id;
      case DATE -> date(id, findings);
      case STATE -> settle(column, candidates.statuses(), this::isOtherState, id, findings);
      case TRANSACTION ->
          (options.heading(Column.REF) != null || header.find("ref") >= 0 || header.find("id") >= 0)
              ? own
              : -1;
      case REF, REASON, CORRECTS, CORRECTS_NAMESPACE -> own;
    };
  }

  private int date(int id, FileFindings findings) {
    List<Integer> dates = candidates.dates();
    int date = settle(Column.DATE, dates, ColumnChoice::isOtherDay, id, findings);
    if (header.headed(Headings.BOOKING_DATE).contains(date)) {
      List<Integer> others =
          header.positions(_ -> true).stream()
              .filter(i -> !dates.contains(i) && sample.hasMostly(i, candidates::isFullDate))
              .toList();
      if (!others.isEmpty()) {
        findings.warn(
            "the dates are read from '%s'; if another column (%.300s) has the documents' dates,"
                + " pass --column date=HEADING",
            header.headings().get(date), header.quoted(others));
      }
    }
    return date;
  }

  /**
   * Returns the column to read, or -1. If the choice matters, an import asks and a comparison
   * warns.
   */
  private int settle(
      Column column,
      List<Integer> positions,
      BiPredicate<String, String> differ,
      int id,
      FileFindings findings) {
    TableRow row = disagreement(positions, differ, id).orElse(null);
    if (row == null) {
      return positions.isEmpty() ? -1 : positions.getFirst();
    }
    String detail =
        "has %s; choose the document's %s with --column %s=HEADING"
            .formatted(
                positions.stream()
                    .map(i ->
                        "'%.40s' in the column '%s'"
                            .formatted(row.text(i), header.headings().get(i)))
                    .collect(Collectors.joining(" and ")),
                column,
                column);
    if (findings.isComparison()) {
      findings.implausible(RowProblem.Kind.NEEDS_OPTION, row.number(), row.text(id), detail);
      return positions.getFirst();
    }
    // A client may apply the first answer unseen, so that one shouldn't cancel this document.
    List<Integer> answers =
        positions.stream()
            .sorted(Comparator.comparing(i -> effect(row.text(i)) != RowState.ISSUED))
            .toList();
    findings.problem(row.number(), row.text(id), detail, question(column, answers));
    return answers.getFirst();
  }

  /** Finds a document in which another column says something else than the first one. */
  private Optional<TableRow> disagreement(
      List<Integer> positions, BiPredicate<String, String> differ, int id) {
    if (positions.size() < 2) {
      return Optional.empty();
    }
    try (Stream<TableRow> rows = sample.wholeTable()) {
      return rows.filter(row -> IdFormat.hasDigit(row.text(id)))
          .filter(row -> {
            String first = row.text(positions.getFirst());
            return positions.stream()
                .map(row::text)
                .anyMatch(other -> !other.equals(first) && differ.test(first, other));
          })
          .findFirst();
    }
  }

  private SuggestedOption question(Column column, List<Integer> answers) {
    return SuggestedOption.question(
        "column",
        answers.stream().map(i -> column + "=" + header.headings().get(i)).toList(),
        "assumes that this column has each document's " + column);
  }

  private static boolean isOtherDay(String first, String other) {
    Map<DayMonthOrder, String> days = DateText.meanings(first);
    Map<DayMonthOrder, String> otherDays = DateText.meanings(other);
    return !otherDays.isEmpty()
        && days.entrySet().stream()
            .noneMatch(day ->
                withoutTime(day.getValue())
                    .equals(withoutTime(otherDays.getOrDefault(day.getKey(), ""))));
  }

  private static String withoutTime(String date) {
    return date.split("T", 2)[0];
  }

  /** A user who cancels or skips by a word of the first column has decided that row. */
  private boolean isOtherState(String first, String other) {
    RowState effect = effect(first);
    return effect != effect(other) && (effect == RowState.ISSUED || options.stateOf(first) == null);
  }

  /** Returns what a status would probably do to its document. */
  private RowState effect(String status) {
    RowState answer = options.stateOf(status);
    if (answer != null) {
      return answer;
    } else if (Vocabulary.mentionsCancelling(status)) {
      return RowState.CANCELLED;
    }
    return Vocabulary.isDraft(status) ? RowState.SKIP : RowState.ISSUED;
  }

  private List<Integer> cancellations() {
    return Stream.concat(
            header.headed(Headings.CANCELLATION).stream(),
            header.headed(Headings.SHORT_CANCELLATION).stream()
                .filter(i ->
                    sample.count(
                            i,
                            cell ->
                                !cell.equalsIgnoreCase("x")
                                    && !cell.equals(header.headings().get(i)))
                        == 0))
        .toList();
  }
}
