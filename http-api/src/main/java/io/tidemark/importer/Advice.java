package io.tidemark.importer;

import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.document.FileFindings;
import io.tidemark.importer.document.FileOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What to tell the user about a file with problems.
 *
 * @param options they were tried, and solve all problems; empty if the file must be corrected. The
 *     choice of the sheet or of the IDs' column comes alone, because all others depend on it
 */
public record Advice(List<RowProblem> problems, List<SuggestedOption> options) {

  /** One option can uncover the need for another: a column, its words, and so on. */
  private static final int TRIALS_MAX = 6;

  /** Checks the file with other options, without writing anything. */
  public interface Trial {
    FileFindings check(FileOptions options) throws IOException;
  }

  /** Adds the problems' remedies to the options until none is left. */
  public static Advice find(FileFindings first, FileOptions given, Trial trial) throws IOException {
    if (first.layout().columns().isEmpty()) {
      return new Advice(first.problems(), first.remedies());
    }
    List<SuggestedOption> added = new ArrayList<>();
    FileOptions options = given;
    FileFindings latest = first;
    for (int i = 0; i < TRIALS_MAX; i++) {
      List<SuggestedOption> untried =
          latest.remedies().stream().filter(each -> !added.contains(each)).toList();
      if (untried.isEmpty()) {
        break;
      }
      try {
        for (SuggestedOption option : untried) {
          options = options.with(option.name(), option.value());
        }
      } catch (IllegalArgumentException e) {
        break; // No option can name a heading that begins with "=".
      }
      added.addAll(untried);
      latest = trial.check(options);
    }
    if (!latest.hasProblems()) {
      return new Advice(first.problems(), added);
    }
    List<RowProblem> problems = new ArrayList<>(first.problems());
    Set<String> known = problems.stream().map(RowProblem::detail).collect(Collectors.toSet());
    latest.problems().stream()
        .filter(each -> !known.contains(each.detail()))
        .forEach(problems::add);
    return new Advice(problems, List.of());
  }
}
