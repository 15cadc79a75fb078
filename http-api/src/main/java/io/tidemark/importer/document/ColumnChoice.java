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
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the columns that the user has not named. If a field has several {@link ColumnCandidates}
 * and they disagree in any row, the user must choose.
 */
final class ColumnChoice {

  private static final Pattern SEPARATOR = Pattern.compile("[,;|]");

  private final Header header;
  private final FileOptions options;
  private final IdFormat ids;
  private final RowSample sample;
  private final ColumnCandidates candidates;

  ColumnChoice(Header header, FileOptions options, IdFormat ids, FileLimits limits)
      throws IOException {
    this.header = header;
    this.options = options;
    this.ids = ids;
    this.sample = new RowSample(header, options, limits);
    this.candidates = new ColumnCandidates(header, options, ids, sample);
  }

  /** Returns the columns, or throws if that of the IDs is missing or ambiguous. */
  ChosenColumns choose(FileFindings findings) {
    int id = named(Column.ID).orElseGet(this::id);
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
    ChosenColumns columns =
        new ChosenColumns(
            header,
            positions,
            type,
            cancellations().stream().filter(i -> !positions.containsValue(i)).toList());
    if (options.heading(Column.ID) == null) {
      checkNumbers(columns, findings);
    }
    return columns;
  }

  /** Returns whether any of the first rows has an ID. */
  boolean hasIds() {
    String named = options.heading(Column.ID);
    return named == null
        ? !candidates.fittingIds().isEmpty()
        : header.find(named) >= 0 && !sample.rows().isEmpty();
  }

  /** Returns whether these numbers above the header only describe the table. */
  boolean areTitles(List<TitleNumbers.Cell> cells) {
    String named = options.heading(Column.ID);
    int id =
        named == null ? candidates.numbers().stream().findFirst().orElse(-1) : header.find(named);
    return new TitleNumbers(sample, id, ids).include(cells);
  }

  /** Returns the headings of the columns that could have the refs. */
  List<String> possibleRefs(ChosenColumns columns) {
    return candidates.refs(columns).stream().map(columns::heading).toList();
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

  /** No row can be read without its number, so this question refuses even a comparison. */
  private int id() {
    List<Integer> numbers = candidates.numbers();
    int id = numbers.isEmpty() ? idByHeading() : numbers.getFirst();
    if (candidates.isDoubtful(id)
        || disagreement(numbers, this::isOtherId, _ -> true).isPresent()) {
      List<Integer> offered = candidates.offeredNumbers();
      throw new UnreadableFileException(
          offered.size() > 1
              ? "has several columns whose cells fit the namespace's IDs (%s); choose one with --column id=HEADING"
                  .formatted(header.quoted(offered))
              : "has only the column %s whose cells fit the namespace's IDs, but these may be other numbers; check the template, or name the documents' column with --column id=HEADING"
                  .formatted(header.quoted(offered)),
          question(Column.ID, offered));
    }
    if (isHeaderADocument(id)) {
      throw noHeader();
    }
    return id;
  }

  /** Warns if an unused column looks more like the documents' numbers, and asks if it must be. */
  private void checkNumbers(ChosenColumns columns, FileFindings findings) {
    ScatteredNumbers scattered = new ScatteredNumbers(columns, ids, sample);
    List<Integer> runs =
        scattered.runsAmong(
            candidates.fittingIds().stream().filter(columns.others()::contains).toList());
    if (runs.isEmpty()) {
      return;
    }
    List<Integer> refuting =
        findings.isComparison()
            ? List.of()
            : runs.stream().filter(scattered::areRefutedBy).toList();
    if (!refuting.isEmpty()) {
      throw new UnreadableFileException(
          "has numbers in the column '%s' that don't follow the dates, while those in %.300s do; choose the documents' numbers with --column id=HEADING"
              .formatted(columns.heading(Column.ID), header.quoted(refuting)),
          question(
              Column.ID,
              Stream.concat(refuting.stream(), Stream.of(columns.position(Column.ID))).toList()));
    }
    findings.warn(
        "the numbers are read from the column '%s', but they are scattered, while those in %.300s"
            + " are consecutive; imported numbers can't be changed, so check that, and name the"
            + " right column with --column id=HEADING",
        columns.heading(Column.ID), header.quoted(runs));
  }

  /** If nothing fits, the rows' problems will say more than a refusal of the file. */
  private int idByHeading() {
    return header.headed(Headings.DOCUMENT_NUMBER, Headings.NUMBER, Headings.KEY).stream()
        .min(Comparator.comparing(i -> sample.count(i, IdFormat::hasDigit) == 0))
        .orElseThrow(ColumnChoice::noHeader);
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
    TableRow row =
        disagreement(positions, differ, each -> IdFormat.hasDigit(each.text(id))).orElse(null);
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

  /** Finds a row in which another column says something else than the first one. */
  private Optional<TableRow> disagreement(
      List<Integer> positions, BiPredicate<String, String> differ, Predicate<TableRow> matters) {
    if (positions.size() < 2) {
      return Optional.empty();
    }
    try (Stream<TableRow> rows = sample.wholeTable()) {
      return rows.filter(matters)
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

  private boolean isOtherId(String first, String other) {
    return (ids.fits(first) || ids.fits(other)) && !ids.key(first).equals(ids.key(other));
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

  /** Detects a document that was taken for the header, by the IDs that would be left out. */
  private boolean isHeaderADocument(int idColumn) {
    Predicate<String> isId = cell -> IdFormat.hasDigit(cell) && ids.fitsExactly(cell);
    List<String> headings = header.headings();
    if (sample.count(idColumn, ids::fits) > 0) {
      List<TitleNumbers.Cell> above =
          header.titles().stream()
              .filter(row -> isId.test(row.text(idColumn)))
              .map(row ->
                  new TitleNumbers.Cell(
                      row,
                      idColumn,
                      row.filled().size() == 2 && headings.size() > 2,
                      headings.stream().filter(Headings::isUsual).count() > 1))
              .toList();
      return !header.isMissing()
          && !candidates.isHeadedAsNumber(idColumn)
          && (ids.fits(headings.get(idColumn))
              || !new TitleNumbers(sample, idColumn, ids).include(above));
    }
    return headings.stream().flatMap(SEPARATOR::splitAsStream).anyMatch(isId)
        || (!header.titles().isEmpty()
            && IntStream.range(0, headings.size())
                .anyMatch(i -> headings.get(i).isEmpty() && sample.count(i, isId) > 0));
  }

  static UnreadableFileException noHeader() {
    return new UnreadableFileException(
        "has no header above a column whose cells fit the namespace's IDs; add one, check the"
            + " template, or name the column, such as --column id='Invoice no'");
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
