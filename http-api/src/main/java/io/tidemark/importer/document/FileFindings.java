package io.tidemark.importer.document;

import io.tidemark.http.api.file.FileLayout;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SkippedRows;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.http.json.ApiNames;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.UnreadableFileException;
import io.tidemark.template.Template;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects what there is to say about a file, each thing once, in bounded memory. */
public final class FileFindings {

  private static final int ROWS_LISTED_MAX = 20;
  private static final int ENTRIES_MAX = 100;
  private static final int TEXT_LENGTH_MAX = 600;

  /** Problems that differ only in their values are merged once there are more than this. */
  private static final int VARIANTS_MAX = 5;

  private static final Pattern VALUE = Pattern.compile("'[^']*'|[^\\s\\d]*+\\d\\S*");

  private final Map<String, Occurrences> problems = new LinkedHashMap<>();
  private final Map<SkipReason, Occurrences> skipped = new EnumMap<>(SkipReason.class);
  private final Map<String, String> warnings = new LinkedHashMap<>();
  private final Map<List<String>, SuggestedOption> remedies = new LinkedHashMap<>();
  private FileLayout layout = FileLayout.UNKNOWN;
  private boolean isComparison;
  private boolean isHeld;

  private static final class Occurrences {
    final List<Integer> rows = new ArrayList<>();
    final List<RowProblem> examples = new ArrayList<>();
    int count;

    void add(int row) {
      if (count++ < ROWS_LISTED_MAX) {
        rows.add(row);
      }
    }
  }

  /** A comparison changes nothing, so it only warns of what is merely implausible. */
  public static FileFindings ofComparison() {
    FileFindings findings = new FileFindings();
    findings.isComparison = true;
    return findings;
  }

  /** Notes that the namespace is on hold, where every imported cancellation is final. */
  public void noteHold() {
    isHeld = true;
  }

  boolean isHeld() {
    return isHeld;
  }

  boolean isComparison() {
    return isComparison;
  }

  /** Records a problem of an import, or a warning of a comparison. */
  void implausible(RowProblem.Kind code, int row, String id, String detail) {
    if (isComparison) {
      String subject = row == 0 ? "the file " : "row %d (%.100s): ".formatted(row, id);
      passOn(Cells.oneLine(subject + shortened(detail, TEXT_LENGTH_MAX)));
    } else {
      problem(code, row, id, detail);
    }
  }

  /** Records a problem that only a change of the file can solve. */
  public void problem(int row, String id, String detail) {
    problem(RowProblem.Kind.INVALID_ROW, row, id, detail);
  }

  /** Records a problem that has a code of its own. */
  public void problem(RowProblem.Kind code, int row, String id, String detail) {
    add(
        code,
        VALUE.matcher(shortened(detail, TEXT_LENGTH_MAX)).replaceAll(""),
        VARIANTS_MAX,
        row,
        id,
        detail);
  }

  /** Records a problem that an option solves. All with the same option count as one. */
  public void problem(int row, String id, String detail, SuggestedOption remedy) {
    add(
        RowProblem.Kind.NEEDS_OPTION,
        remedy.name() + "=" + Cells.folded(remedy.value()),
        1,
        row,
        id,
        detail);
    suggest(remedy);
  }

  /** Records a problem of the whole file. */
  public void problem(UnreadableFileException refusal) {
    problem(RowProblem.Kind.UNREADABLE_FILE, 0, "", String.valueOf(refusal.getMessage()));
    refusal.remedy().forEach(this::suggest);
  }

  private void add(
      RowProblem.Kind code, String kind, int examplesMax, int row, String id, String detail) {
    boolean hasRoom = problems.size() < ENTRIES_MAX || problems.containsKey(kind);
    Occurrences same = problems.computeIfAbsent(hasRoom ? kind : "", _ -> new Occurrences());
    same.add(row);
    if (same.examples.size() < examplesMax) {
      same.examples.add(
          new RowProblem(
              row,
              shortened(id, Template.ID_LENGTH_MAX),
              ApiNames.of(code),
              shortened(detail, TEXT_LENGTH_MAX),
              1,
              List.of(row)));
    }
  }

  /** Adds an option to the command that is suggested if there are problems. */
  public void suggest(SuggestedOption option) {
    if (remedies.size() < ENTRIES_MAX && option.value().length() <= TEXT_LENGTH_MAX) {
      remedies.putIfAbsent(List.of(option.name(), Cells.folded(option.value())), option);
    }
  }

  public void skip(int row, SkipReason reason) {
    skipped.computeIfAbsent(reason, _ -> new Occurrences()).add(row);
  }

  /** Records a warning, unless there is one with this format. */
  @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
  public void warn(String format, Object... arguments) {
    warnings.computeIfAbsent(
        format, _ -> Cells.oneLine(shortened(String.format(format, arguments), TEXT_LENGTH_MAX)));
  }

  /** Records a warning of the cluster, unless there is one that differs only in its values. */
  public void passOn(String warning) {
    if (warnings.size() < ENTRIES_MAX) {
      warnings.putIfAbsent(VALUE.matcher(warning).replaceAll(""), warning);
    }
  }

  void setLayout(FileLayout layout) {
    this.layout = layout;
  }

  public FileLayout layout() {
    return layout;
  }

  public boolean hasProblems() {
    return !problems.isEmpty();
  }

  /** Returns the problems in the order of their first rows. */
  public List<RowProblem> problems() {
    return problems.values().stream()
        .flatMap(FileFindings::summary)
        .sorted(Comparator.comparingInt(RowProblem::row))
        .toList();
  }

  private static Stream<RowProblem> summary(Occurrences same) {
    RowProblem first = same.examples.getFirst();
    return same.examples.stream().map(RowProblem::detail).distinct().count() == same.count
        ? same.examples.stream()
        : Stream.of(
            new RowProblem(
                first.row(),
                first.id(),
                first.code(),
                first.detail(),
                same.count,
                List.copyOf(same.rows)));
  }

  public List<SkippedRows> skipped() {
    List<SkippedRows> counts = new ArrayList<>();
    skipped.forEach((reason, same) ->
        counts.add(
            new SkippedRows(
                ApiNames.of(reason),
                reason.detail(),
                same.count,
                same.rows.stream().sorted().toList())));
    return counts;
  }

  public List<String> warnings() {
    return List.copyOf(warnings.values());
  }

  /** Returns the options that may solve the problems. They have not been tried. */
  public List<SuggestedOption> remedies() {
    return List.copyOf(remedies.values());
  }

  private static String shortened(String text, int lengthMax) {
    return text.length() <= lengthMax ? text : text.substring(0, lengthMax) + "...";
  }
}
