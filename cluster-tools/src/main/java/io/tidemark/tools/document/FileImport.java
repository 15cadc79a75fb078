package io.tidemark.tools.document;

import io.tidemark.http.api.namespace.ImportRequest;
import io.tidemark.http.api.namespace.ImportResult;
import io.tidemark.http.file.document.DocumentFile;
import io.tidemark.http.file.document.DocumentRow;
import io.tidemark.http.file.document.RowProblem;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks all rows of one file, and imports them if none has a problem. */
final class FileImport {

  /** A longer row is not sent, because it might exceed the size of a request. */
  private static final int ROW_CHARS_MAX = 10_000;

  /** JSON needs up to 6 bytes for a character, and 100 for the rest of a row. */
  private static final int BATCH_CHARS_MAX =
      (ServerLimits.BODY_BYTES_MAX - 100 * ImportRequest.ROWS_MAX) / 6;

  private static final long PROGRESS_NANOS = 1_000_000_000;

  /** The cluster imports ascending values without having to split skipped spans. */
  private static final Comparator<Checked> ASCENDING =
      Comparator.comparing((Checked checked) -> checked.place().line())
          .thenComparingLong(checked -> checked.place().value());

  private final ImportClient client;
  private final Consumer<String> notices;
  private final List<RowProblem> problems = new ArrayList<>();
  private final List<Checked> checked = new ArrayList<>();
  private int absent;
  private long reportedNanos = System.nanoTime();

  private record Checked(DocumentRow row, ImportResult.ImportedId place) {}

  FileImport(ImportClient client, Consumer<String> notices) {
    this.client = client;
    this.notices = notices;
  }

  ImportReport run(DocumentFile file, boolean dryRun)
      throws ImportFailedException, InterruptedException {
    problems.addAll(file.problems());
    int done = 0;
    for (List<DocumentRow> batch : batches(withoutRepeatedNotes(file.rows()))) {
      check(batch);
      done += batch.size();
      progress("checked", done, file.rows().size());
    }
    removeIdenticalRows();
    findRepeatedRefs();
    reportRespelledIds();
    checked.sort(ASCENDING);
    findRepeatedNumbers();
    if (!problems.isEmpty()) {
      problems.sort(Comparator.comparingInt(RowProblem::row));
      return new ImportReport(0, 0, dryRun, problems);
    }
    int imported = dryRun ? Math.min(absent, checked.size()) : write();
    return new ImportReport(imported, file.rows().size() - imported, dryRun, List.of());
  }

  /** A refused batch is sent again without its faulty rows, to learn about the others. */
  private void check(List<DocumentRow> batch) throws ImportFailedException, InterruptedException {
    List<DocumentRow> rows = new ArrayList<>(batch);
    while (!rows.isEmpty()) {
      ImportClient.Outcome outcome = client.send(rows, true);
      ImportResult result = outcome.result();
      if (result != null) {
        absent += result.imported();
        for (int i = 0; i < rows.size(); i++) {
          checked.add(new Checked(rows.get(i), result.documents().get(i)));
        }
        return;
      }
      problems.addAll(outcome.problems());
      Set<Integer> faulty =
          outcome.problems().stream().map(RowProblem::row).collect(Collectors.toSet());
      rows.removeIf(row -> faulty.contains(row.row()));
    }
  }

  /** An export repeats a transaction's ref for each of its numbers, but a ref names only one. */
  private static List<DocumentRow> withoutRepeatedNotes(List<DocumentRow> rows) {
    Map<List<String>, String> firstIds = new HashMap<>();
    List<DocumentRow> result = new ArrayList<>(rows.size());
    for (DocumentRow row : rows) {
      String first =
          row.transaction().isEmpty()
              ? null
              : firstIds.putIfAbsent(List.of(row.transaction(), row.ref()), row.id());
      result.add(first == null || first.equals(row.id()) ? row : row.withRef(""));
    }
    return result;
  }

  private void removeIdenticalRows() {
    Set<List<String>> seen = new HashSet<>();
    checked.removeIf(
        each -> {
          DocumentRow row = each.row();
          return !seen.add(
              List.of(each.place().id(), row.ref(), row.date(), row.state(), row.transaction()));
        });
  }

  private void findRepeatedRefs() {
    Map<String, DocumentRow> byRef = new HashMap<>();
    for (Checked each : checked) {
      DocumentRow row = each.row();
      DocumentRow first = row.ref().isEmpty() ? null : byRef.putIfAbsent(row.ref(), row);
      if (first != null) {
        problems.add(
            row.problem(
                "ref '%s' is also in row %d; each document needs a ref of its own"
                    .formatted(row.ref(), first.row())));
      }
    }
  }

  private void findRepeatedNumbers() {
    for (int i = 1; i < checked.size(); i++) {
      DocumentRow before = checked.get(i - 1).row();
      if (ASCENDING.compare(checked.get(i - 1), checked.get(i)) == 0) {
        problems.add(
            checked
                .get(i)
                .row()
                .problem(
                    "has the same number as %s in row %d; correct or remove one"
                        .formatted(before.id(), before.row())));
      }
    }
  }

  private void reportRespelledIds() {
    List<Checked> respelled =
        checked.stream().filter(each -> !each.row().id().equals(each.place().id())).toList();
    if (!respelled.isEmpty()) {
      Checked first = respelled.getFirst();
      notices.accept(
          "IDs that the template spells differently: %d, such as %s for '%s' in row %d"
              .formatted(
                  respelled.size(), first.place().id(), first.row().id(), first.row().row()));
    }
  }

  /** Returns the number of new documents. */
  private int write() throws ImportFailedException, InterruptedException {
    int done = 0;
    int imported = 0;
    try {
      for (List<DocumentRow> batch : batches(checked.stream().map(Checked::row).toList())) {
        ImportClient.Outcome outcome = client.send(batch, false);
        ImportResult result = outcome.result();
        if (result == null) {
          List<String> lines = new ArrayList<>(List.of("the cluster refused rows after the check"));
          outcome.problems().forEach(each -> lines.add("  " + each.describe()));
          throw new ImportFailedException(new Failure(ExitCode.CONFLICT, lines));
        }
        imported += result.imported();
        done += batch.size();
        progress("processed", done, checked.size());
      }
    } catch (ImportFailedException e) {
      List<String> lines = new ArrayList<>(e.failure().lines());
      lines.add(
          "stopped after %d of %d rows; run the command again to import the rest"
              .formatted(done, checked.size()));
      throw new ImportFailedException(new Failure(e.failure().exitCode(), lines));
    }
    return imported;
  }

  private List<List<DocumentRow>> batches(List<DocumentRow> rows) {
    List<List<DocumentRow>> batches = new ArrayList<>();
    int chars = 0;
    for (DocumentRow row : rows) {
      int length =
          row.id().length() + row.ref().length() + row.date().length() + row.transaction().length();
      if (length > ROW_CHARS_MAX) {
        problems.add(row.problem("is far too long; look for a quote that is not closed"));
        continue;
      }
      if (batches.isEmpty()
          || batches.getLast().size() == ImportRequest.ROWS_MAX
          || chars + length > BATCH_CHARS_MAX) {
        batches.add(new ArrayList<>());
        chars = 0;
      }
      batches.getLast().add(row);
      chars += length;
    }
    return batches;
  }

  private void progress(String verb, int done, int total) {
    if (done == total || System.nanoTime() - reportedNanos >= PROGRESS_NANOS) {
      notices.accept("%s %d of %d rows".formatted(verb, done, total));
      reportedNanos = System.nanoTime();
    }
  }
}
