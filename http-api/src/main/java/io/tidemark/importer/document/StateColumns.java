package io.tidemark.importer.document;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.TableRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a row's state from its status, its marks and its looks, and asks where they leave doubt.
 */
final class StateColumns {

  /** What {@code --state} calls the rows that are struck through. */
  static final String STRUCK = "(struck through)";

  private static final int CACHED_WORDS_MAX = 1_000;
  private static final int WORD_LENGTH_MAX = 100;

  /** Fewer cancellations say nothing about a file. */
  private static final int SUSPICIOUS_CANCELLATIONS_MIN = 3;

  private final ChosenColumns columns;
  private final FileOptions options;
  private final FileFindings findings;
  private final Map<Condition, Integer> named = new LinkedHashMap<>();
  private final List<Integer> detected;
  private final List<CancellationMarks> markColumns;
  private final CancellationHints hints;
  private final PaidOrCancelled paidOrCancelled;
  private final OrderCancellations orders;
  private final StateQuestion struck = new StateQuestion();
  private final StateQuestion unused = new StateQuestion();
  private final Map<String, Optional<RowState>> meanings = new HashMap<>();

  /** Whether the status may be that of something else, such as a subscription. */
  private final boolean isStatusAssumed;

  private int documents;
  private int cancelled;

  StateColumns(
      ChosenColumns columns, FileOptions options, PlausibleDates plausible, FileFindings findings) {
    this.columns = columns;
    this.options = options;
    this.findings = findings;
    List<Integer> marked = new ArrayList<>();
    for (Condition condition : options.cancelledIf()) {
      int position = columns.header().require(condition.heading(), "--cancelled-if");
      named.put(condition, position);
      if (condition.value() == null && !marked.contains(position)) {
        marked.add(position);
      }
    }
    this.detected =
        columns.cancellations().stream()
            .filter(i -> options.detectsCancellations() && !named.containsValue(i))
            .toList();
    marked.addAll(detected);
    this.markColumns =
        marked.stream().map(i -> new CancellationMarks(columns, i, options, plausible)).toList();
    this.hints = new CancellationHints(columns, marked, Set.copyOf(named.values()), findings);
    this.paidOrCancelled = new PaidOrCancelled(columns);
    this.orders = new OrderCancellations(columns);
    this.isStatusAssumed =
        options.heading(Column.STATE) == null
            && !columns.header().isMissing()
            && !Headings.isDocumentStatus(columns.heading(Column.STATE));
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
    paidOrCancelled.noteRow(row.number(), id, status);
    boolean isDoubtful =
        state == RowState.CANCELLED && isStatusAssumed && options.stateOf(status) == null;
    if ((state == RowState.CANCELLED && !isDoubtful) || meetsCondition(row)) {
      return RowState.CANCELLED;
    }
    RowState marked = readMarks(row, id, state);
    if (marked != null) {
      return marked;
    } else if (isDoubtful) {
      // A column such as "Voided" is about the document, and doesn't confirm this cancellation.
      if (markColumns.isEmpty() && !findings.isComparison() && orders.cancels(row)) {
        return state;
      }
      reportAssumed(row, id, Cells.oneLine(status));
      return findings.isComparison() ? state : null;
    } else if (state == RowState.SKIP) {
      return state;
    }
    if (isStruck(row)) {
      RowState answer = options.stateOf(STRUCK);
      if (answer == null) {
        struck.add(row.number(), id);
      } else if (answer != RowState.ISSUED) {
        return answer;
      }
    }
    if (state == null && !status.isEmpty()) {
      reportUnknown(row, id, Cells.oneLine(status));
    }
    hints.notice(row, id);
    return state;
  }

  /** Returns the state of one of the {@link UnusedNumbers}, or null if the user must say. */
  @Nullable RowState readUnused(TableRow row, String id) {
    RowState answer = options.stateOf(UnusedNumbers.WORD);
    if (answer == null) {
      unused.add(row.number(), id);
    }
    return answer;
  }

  /** Counts a document towards the share of cancellations. */
  void count(boolean isCancelled) {
    documents++;
    cancelled += isCancelled ? 1 : 0;
  }

  /** Asks the questions that depend on all rows. */
  void finish() {
    hints.warn();
    orders.warn(options, findings);
    markColumns.forEach(marks -> marks.ask(findings));
    struck.askOrWarn(findings, "is struck through", STRUCK);
    unused.askOrWarn(
        findings,
        "has only a number and follows the last document, so it may be unused",
        UnusedNumbers.WORD);
    boolean mayBePaid = paidOrCancelled.ask(findings);
    if (!mayBePaid
        && cancelled >= SUSPICIOUS_CANCELLATIONS_MIN
        && cancelled * 2 > documents
        && !options.allowsMostlyCancelled()) {
      findings.implausible(
          RowProblem.Kind.MOSTLY_CANCELLED,
          0,
          "",
          "has %d of %d documents that are read as cancelled; correct that with --state or --cancelled-if, or pass --allow-mostly-cancelled if it is right"
              .formatted(cancelled, documents));
    }
  }

  /** Returns null unless a mark cancels or skips the row. */
  private @Nullable RowState readMarks(TableRow row, String id, @Nullable RowState status) {
    List<CancellationMarks> doubtful = new ArrayList<>();
    for (CancellationMarks marks : markColumns) {
      switch (marks.read(row, id)) {
        case NO -> {}
        case DOUBTFUL -> doubtful.add(marks);
        case SKIP -> {
          return RowState.SKIP;
        }
        case ANSWERED_YES -> {
          return RowState.CANCELLED;
        }
        case YES -> {
          if (status == RowState.ISSUED && detected.contains(marks.position())) {
            reportContradiction(row, id, marks.position());
          }
          return RowState.CANCELLED;
        }
      }
    }
    doubtful.forEach(marks -> marks.doubt(row, id));
    // Compared as cancelled, a doubtful row can't hide a cancellation that the register lacks.
    return (findings.isComparison() && !doubtful.isEmpty()) ? RowState.CANCELLED : null;
  }

  private boolean meetsCondition(TableRow row) {
    return !named.isEmpty()
        && named.entrySet().stream()
            .anyMatch(each -> each.getKey().holdsFor(row.text(each.getValue())));
  }

  /** One struck cell among many is a correction, unless it is the number. */
  private boolean isStruck(TableRow row) {
    return !row.struck().isEmpty()
        && (row.isStruck(columns.position(Column.ID))
            || row.struck().size() * 2 >= row.filled().size());
  }

  private @Nullable RowState meaning(String status) {
    if (status.length() > WORD_LENGTH_MAX) {
      return null;
    } else if (meanings.size() > CACHED_WORDS_MAX) {
      meanings.clear();
    }
    return meanings.computeIfAbsent(status, this::lookUp).orElse(null);
  }

  private Optional<RowState> lookUp(String status) {
    RowState answer = options.stateOf(status);
    paidOrCancelled.noteWord(status, answer != null);
    return Optional.ofNullable(answer == null ? Vocabulary.stateOf(status) : answer);
  }

  private void reportContradiction(TableRow row, String id, int position) {
    String heading = columns.heading(position);
    String never = heading + "=(never)"; // A value that no cell has.
    findings.problem(
        row.number(),
        id,
        "is '%s', but has '%s' in the column '%s'; if it is cancelled, name that column with --cancelled-if, and otherwise pass --cancelled-if '%s'"
            .formatted(columns.text(row, Column.STATE), row.text(position), heading, never),
        SuggestedOption.question(
            "cancelled_if",
            List.of(never, heading),
            "assumes that the status is right, and ignores this column"));
  }

  private void reportAssumed(TableRow row, String id, String status) {
    StateQuestion question = new StateQuestion();
    question.add(row.number(), id);
    question.askOrWarn(
        findings,
        "has '%s' in the column '%s', which may not be about the document"
            .formatted(status, columns.heading(Column.STATE)),
        status);
  }

  private void reportUnknown(TableRow row, String id, String status) {
    findings.problem(
        row.number(),
        id,
        "state '%s' has no certain meaning; map it to issued, cancelled or skip with --state"
            .formatted(status),
        StateQuestion.answers(status));
  }
}
