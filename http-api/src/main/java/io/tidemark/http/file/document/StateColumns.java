package io.tidemark.http.file.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.file.table.Cells;
import io.tidemark.http.file.table.TableRow;
import io.tidemark.http.json.ApiNames;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a row's state from its status and its marks, and notices other signs of a cancellation. */
final class StateColumns {

  private static final int CACHED_WORDS_MAX = 1_000;
  private static final int WORD_LENGTH_MAX = 100;

  private final ChosenColumns columns;
  private final FileOptions options;
  private final FileFindings findings;
  private final Map<Condition, Integer> named = new LinkedHashMap<>();
  private final List<Integer> detected;
  private final List<Integer> unread;
  private final Set<Integer> suspicious;
  private final Map<String, Optional<RowState>> meanings = new HashMap<>();

  StateColumns(ChosenColumns columns, FileOptions options, FileFindings findings) {
    this.columns = columns;
    this.options = options;
    this.findings = findings;
    options
        .cancelledIf()
        .forEach(
            condition ->
                named.put(
                    condition, columns.header().require(condition.heading(), "--cancelled-if")));
    this.detected =
        columns.cancellations().stream()
            .filter(i -> options.detectsCancellations() && !named.containsValue(i))
            .toList();
    this.unread = columns.others();
    this.suspicious =
        Stream.concat(
                columns.header().positions(Headings.ABOUT_CANCELLING::includes).stream(),
                columns.cancellations().stream())
            .filter(i -> !named.containsValue(i))
            .collect(Collectors.toSet());
  }

  /** Returns the marks that cancel a document, as {@code --cancelled-if} takes them. */
  List<String> marks() {
    return Stream.concat(
            named.keySet().stream().map(Condition::toString),
            detected.stream().map(columns::heading))
        .toList();
  }

  /** Returns the state, or null if the row states none or has a problem. */
  @Nullable RowState read(TableRow row, String id) {
    String status = columns.text(row, Column.STATE);
    RowState state = meaning(status);
    if (state == RowState.CANCELLED || isMarked(row)) {
      return RowState.CANCELLED;
    }
    for (int position : detected) {
      if (Vocabulary.isMark(row.text(position))) {
        if (state == RowState.ISSUED) {
          findings.problem(
              row.number(),
              id,
              "is '%s', but has '%s' in the column '%s'; name that column with --cancelled-if"
                  .formatted(status, row.text(position), columns.heading(position)),
              SuggestedOption.of(
                  "cancelled_if",
                  columns.heading(position),
                  "treats the rows that have a value there as cancelled"));
        }
        return RowState.CANCELLED;
      }
    }
    if (state == null && !status.isEmpty()) {
      reportUnknown(row, id, Cells.oneLine(status));
    }
    if (state != RowState.SKIP) {
      unread.forEach(position -> noticeCancellation(row, id, position));
    }
    return state;
  }

  private boolean isMarked(TableRow row) {
    return !named.isEmpty()
        && named.entrySet().stream()
            .anyMatch(each -> each.getKey().holdsFor(row.text(each.getValue())));
  }

  private @Nullable RowState meaning(String status) {
    if (status.length() > WORD_LENGTH_MAX) {
      return null;
    } else if (meanings.size() > CACHED_WORDS_MAX) {
      meanings.clear();
    }
    return meanings
        .computeIfAbsent(
            status,
            word ->
                Optional.ofNullable(options.stateOf(word))
                    .or(() -> Optional.ofNullable(Vocabulary.stateOf(word))))
        .orElse(null);
  }

  private void reportUnknown(TableRow row, String id, String status) {
    RowState likely = Vocabulary.likelyStateOf(status);
    Function<RowState, String> mapping = state -> status + "=" + ApiNames.of(state);
    findings.problem(
        row.number(),
        id,
        "state '%s' has no certain meaning; map it to issued, cancelled or skip with --state"
            .formatted(status),
        new SuggestedOption(
            "state",
            mapping.apply(likely),
            likely == RowState.SKIP
                ? "leaves these rows out, so a later document may get such a number"
                : "assumes that these documents count as " + ApiNames.of(likely),
            Stream.of(RowState.values()).filter(state -> state != likely).map(mapping).toList()));
  }

  private void noticeCancellation(TableRow row, String id, int position) {
    String cell = row.text(position);
    boolean isMention = Vocabulary.mentionsCancelling(cell);
    if (!isMention && !(suspicious.contains(position) && Vocabulary.isMark(cell))) {
      return;
    }
    String note = Vocabulary.cancelNote(cell);
    String value = (note == null || note.equals(cell)) ? cell : note.strip() + "*";
    String condition = Cells.oneLine(columns.heading(position) + (isMention ? "=" + value : ""));
    // Each wording is reported once, and a "Cancellation fee" must not hide a later "VOID".
    findings.warn(
        "row %d (%s) "
            + ((isMention && note == null) ? "mentions" : "has")
            + " '%s' in the column '%s', but is not read as cancelled; if it is, pass"
            + " --cancelled-if '%s'",
        row.number(),
        id,
        cell,
        columns.heading(position),
        condition);
    if (note != null || columns.cancellations().contains(position)) {
      findings.suggest(
          SuggestedOption.of(
              "cancelled_if", condition, "keeps the cancellations that this column shows"));
    }
  }
}
