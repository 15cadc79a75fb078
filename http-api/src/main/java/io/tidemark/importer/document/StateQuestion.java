package io.tidemark.importer.document;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.json.ApiNames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Collects the rows whose state depends on one answer, which {@code --state WORD=...} gives. */
final class StateQuestion {

  private static final int ROWS_KEPT_MAX = 20;

  private final List<Integer> rows = new ArrayList<>();
  private String firstId = "";
  private int count;

  void add(int row, String id) {
    if (count == 0) {
      firstId = id;
    }
    if (count++ < ROWS_KEPT_MAX) {
      rows.add(row);
    }
  }

  int count() {
    return count;
  }

  /** Asks in an import, and warns in a comparison. */
  void askOrWarn(FileFindings findings, String doubt, String word) {
    if (!findings.isComparison()) {
      ask(findings, doubt, word);
    } else if (count > 0) {
      String total = count > 1 ? " (%d such rows)".formatted(count) : "";
      findings.implausible(
          RowProblem.Kind.NEEDS_OPTION, rows.getFirst(), firstId, detail(doubt + total, word));
    }
  }

  /** Records a problem for each row. */
  void ask(FileFindings findings, String doubt, String word) {
    String detail = detail(doubt, word);
    SuggestedOption answers = answers(word);
    for (int i = 0; i < count; i++) {
      findings.problem(rows.get(Math.min(i, rows.size() - 1)), firstId, detail, answers);
    }
  }

  /** The message has the answers, as suggestions may be withheld. */
  private static String detail(String doubt, String word) {
    return "%s; answer with --state '%s=issued', =cancelled or =skip".formatted(doubt, word);
  }

  /**
   * Returns all meanings of a word. A client may apply the first one unseen, so except for a draft
   * that is "issued", which neither cancels a document nor frees its number.
   */
  static SuggestedOption answers(String word) {
    RowState first = Vocabulary.isDraft(word) ? RowState.SKIP : RowState.ISSUED;
    List<String> values =
        Stream.concat(Stream.of(first), Stream.of(RowState.values()))
            .distinct()
            .map(state -> word + "=" + ApiNames.of(state))
            .toList();
    String reason =
        first == RowState.SKIP
            ? "leaves these rows out, so a later document may get such a number"
            : "assumes that these documents count as " + ApiNames.of(first);
    return Vocabulary.isDraft(word)
        ? SuggestedOption.likely("state", values, reason)
        : SuggestedOption.question("state", values, reason);
  }
}
