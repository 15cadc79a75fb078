package io.tidemark.tools.document;

import io.tidemark.http.api.file.FileLayout;
import io.tidemark.http.api.file.ImportPreview;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.file.SkippedRows;
import io.tidemark.http.api.file.SuggestedOption;
import io.tidemark.importer.table.Cells;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.Pages;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Model.CommandSpec;

/** Prints on standard error how a file was read, and why it was refused. */
record FileMessages(CommandSpec spec, String file) {

  /** Prints one line, without control characters from the file. */
  void notice(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(Cells.oneLine(line));
    err.flush();
  }

  void describe(FileLayout layout, List<SkippedRows> skipped, List<String> warnings) {
    if (layout.sheet() != null) {
      notice("sheet: " + layout.sheet());
    }
    List<String> columns = new ArrayList<>();
    layout
        .columns()
        .forEach((column, heading) -> columns.add("%s is '%s'".formatted(column, heading)));
    layout.cancelledIf().forEach(mark -> columns.add("cancelled if '%s'".formatted(mark)));
    if (!columns.isEmpty()) {
      notice("columns: " + String.join(", ", columns));
    }
    skipped.forEach(each ->
        notice(
            "skipped %d: %s (%s)"
                .formatted(each.count(), each.detail(), rows(each.rows(), each.count()))));
    warnings.forEach(warning -> notice("warning: " + warning));
  }

  /** Prints some documents as they were read, without the columns that all of them lack. */
  void preview(ImportPreview preview) {
    if (preview.rows().isEmpty()) {
      return;
    }
    List<String> header =
        List.of("ROW", "ID", "REF", "DATE", "STATE", "TRANSACTION", "REASON", "CORRECTS");
    List<List<String>> rows =
        preview.rows().stream()
            .map(row ->
                Pages.cells(
                    row.row(),
                    row.id(),
                    row.ref(),
                    row.date(),
                    row.state(),
                    row.transaction(),
                    row.reason(),
                    row.corrects()))
            .toList();
    List<Integer> filled =
        IntStream.range(0, header.size())
            .filter(i -> rows.stream().anyMatch(row -> !row.get(i).equals(Columns.NOTHING)))
            .boxed()
            .toList();
    notice("%d of %d documents, as they were read:".formatted(rows.size(), preview.documents()));
    Columns.aligned(select(header, filled), rows.stream().map(row -> select(row, filled)).toList())
        .lines()
        .forEach(line -> spec.commandLine().getErr().println("  " + line));
    summarize(preview);
  }

  private static List<String> select(List<String> cells, List<Integer> positions) {
    return positions.stream().map(cells::get).map(Cells::oneLine).toList();
  }

  void summarize(ImportPreview preview) {
    if (preview.firstDate() != null) {
      notice("dates in the file: %s to %s".formatted(preview.firstDate(), preview.lastDate()));
    }
    notice("cancelled in the file: " + preview.cancelled());
  }

  /** Prints the problems and the command that would work, and returns the exit code. */
  int refuse(String consequence, List<RowProblem> problems, List<SuggestedOption> options) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s has %d problem%s; %s"
            .formatted(file, problems.size(), problems.size() == 1 ? "" : "s", consequence));
    problems.forEach(problem -> lines.add("  " + text(problem)));
    if (!options.isEmpty()) {
      lines.addAll(SuggestedCommand.lines(spec, options));
    }
    return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, lines));
  }

  String text(RowProblem problem) {
    if (problem.row() == 0) {
      return Cells.oneLine(file + " " + problem.detail());
    }
    String id = problem.id().isEmpty() ? "" : " (%.60s)".formatted(problem.id());
    String others =
        problem.count() == 1
            ? ""
            : " (%d times: also %s)"
                .formatted(
                    problem.count(),
                    rows(problem.rows().subList(1, problem.rows().size()), problem.count() - 1));
    return Cells.oneLine("row %d%s: %s%s".formatted(problem.row(), id, problem.detail(), others));
  }

  private static String rows(List<Integer> first, int count) {
    return (count == 1 ? "row " : "rows ")
        + first.stream().map(String::valueOf).collect(Collectors.joining(", "))
        + (count > first.size() ? ", ..." : "");
  }

  /** Prints an error of the file system, and returns the exit code. */
  int fail(Exception error) {
    return CommandOutput.fail(
        spec,
        Failure.of(
            ExitCode.FAILED,
            (error instanceof UncheckedIOException
                    ? "can't read the file or use a temporary one: "
                    : "can't read ")
                + error.getMessage()));
  }

  /** Describes a full heap or container. The advice says how to make the file smaller. */
  static Failure outOfMemory(Throwable error, String advice) {
    String cause =
        error instanceof OutOfMemoryError
            ? "this command's heap of %d MiB is too small for this file"
                .formatted(Runtime.getRuntime().maxMemory() >> 20)
            : error.getMessage();
    return Failure.of(
        ExitCode.FAILED,
        "%s; run the command where it has more memory, or %s".formatted(cause, advice));
  }
}
