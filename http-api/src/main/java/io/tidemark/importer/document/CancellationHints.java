package io.tidemark.importer.document;

import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.TableRow;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Warns of signs of a cancellation in cells that cancel nothing. */
final class CancellationHints {

  private static final Pattern AMBIGUOUS = Vocabulary.anyOf("cancel, cancelad[oa]");

  /** The columns in which systems and bookkeepers note that a document is void. */
  private static final Pattern NOTES =
      Vocabulary.anyOf(
          """
          memo(?: description)?, description, notes?, comments?, remarks?, particulars, name,
          (?:party|customer|client)(?: name)?, kunde, bemerkung(?:en)?, buchungstext, libelle
          """);

  private final ChosenColumns columns;
  private final FileFindings findings;
  private final List<Integer> unread;
  private final Set<Integer> suspicious = new HashSet<>();

  /** One for each wording, because a "Cancellation fee" must not hide a later "VOID". */
  private final Map<String, String> firstHints = new LinkedHashMap<>();

  private final Map<String, Integer> counts = new HashMap<>();

  /**
   * Watches the columns that hold no field.
   *
   * @param marks the columns in which every value is understood or asked about
   * @param tested the columns in which only some values cancel
   */
  CancellationHints(
      ChosenColumns columns, List<Integer> marks, Set<Integer> tested, FileFindings findings) {
    this.columns = columns;
    this.findings = findings;
    this.unread =
        columns.others().stream().filter(i -> !marks.contains(i) && !isOwn(columns, i)).toList();
    suspicious.addAll(columns.header().positions(Headings.ABOUT_CANCELLING::includes));
    suspicious.addAll(columns.header().positions(Vocabulary::hasOtherCancelStem));
    suspicious.addAll(columns.cancellations());
    suspicious.removeAll(tested);
  }

  /** An export states each cancellation in "state". Its other cells are about other things. */
  private static boolean isOwn(ChosenColumns columns, int position) {
    String heading = Cells.folded(columns.heading(position));
    return heading.equals("corrected_by")
        || (columns.header().isExport() && ExportedRows.COLUMNS.contains(heading));
  }

  /** Looks at a row that is not read as cancelled. */
  void notice(TableRow row, String id) {
    unread.forEach(position -> noticeCell(row, id, position));
  }

  private void noticeCell(TableRow row, String id, int position) {
    String cell = row.text(position);
    boolean isMention = Vocabulary.mentionsCancelling(cell);
    if (!isMention && !(suspicious.contains(position) && Vocabulary.mayMeanYes(cell))) {
      return;
    }
    String note = Vocabulary.cancelNote(cell);
    String value = (note == null || note.equals(cell)) ? cell : note.strip() + "*";
    String condition = Cells.oneLine(columns.heading(position) + (isMention ? "=" + value : ""));
    String verb = (isMention && note == null) ? "mentions" : "has";
    counts.merge(verb, 1, Integer::sum);
    firstHints.computeIfAbsent(
        verb,
        _ ->
            "row %d (%.100s) %s '%.100s' in the column '%s', but is not read as cancelled; if it is, pass --cancelled-if '%.300s'"
                .formatted(row.number(), id, verb, cell, columns.heading(position), condition));
    if (note != null && isAboutDocument(note, position)) {
      findings.suggest(
          SuggestedOption.of(
              "cancelled_if", condition, "keeps the cancellations that this column shows"));
    }
  }

  /** "Cancelado" may mean paid, and a cancelled subscription or delivery has a valid invoice. */
  private boolean isAboutDocument(String note, int position) {
    return !AMBIGUOUS.matcher(Vocabulary.words(note)).matches()
        && NOTES.matcher(Vocabulary.words(columns.heading(position))).matches();
  }

  void warn() {
    firstHints.forEach((verb, hint) -> {
      int count = counts.getOrDefault(verb, 0);
      findings.passOn(Cells.oneLine(hint) + (count > 1 ? " (%d such cells)".formatted(count) : ""));
    });
  }
}
