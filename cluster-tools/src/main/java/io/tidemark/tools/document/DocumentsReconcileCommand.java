package io.tidemark.tools.document;

import io.tidemark.http.api.file.Discrepancy;
import io.tidemark.http.api.file.ReconciliationReport;
import io.tidemark.http.json.ApiJson;
import io.tidemark.importer.ContainerMemory;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.reconcile.ComparedRange;
import io.tidemark.importer.reconcile.Reconciliation;
import io.tidemark.importer.table.Cells;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.MayBeEmpty;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.core.StreamWriteFeature;

/** Compares a file with the register. */
@Command(
    name = "reconcile",
    description = {
      "Compare the register with an export of your books.",
      "Lists what is only here, only in the file, and different. Changes nothing, and exits with 1"
          + " if anything differs or nothing was compared."
    },
    footer = {"", "Example:", "  tidemark documents reconcile invoices books.xlsx --period 2026"})
final class DocumentsReconcileCommand implements Callable<Integer> {

  /** Bounds the number of temporary files. */
  private static final int ROWS_MAX = 10_000_000;

  private static final String SPLIT = "export and compare one period at a time";

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private FileArguments file;

  @Option(
      names = "--period",
      paramLabel = "LABEL",
      description = "Only documents of this period, such as 2026-12 (default: all periods).")
  private @Nullable String period;

  @Option(names = "--series", paramLabel = "SERIES", description = "Only documents of this series.")
  private @Nullable String series;

  @MayBeEmpty
  @Option(
      names = "--from",
      paramLabel = "DATE",
      description = "The first document date, such as 2026-12-01.")
  private @Nullable String from;

  @MayBeEmpty
  @Option(names = "--to", paramLabel = "DATE", description = "The last document date, inclusive.")
  private @Nullable String to;

  @Override
  public Integer call() {
    FileOptions options = file.options();
    ComparedRange range = range();
    FileMessages messages = new FileMessages(spec, file.name());
    RegisterClient register = new RegisterClient(client, file.namespace(), messages::notice);
    FileLimits limits =
        FileLimits.ofProcess(ROWS_MAX, Long.MAX_VALUE, SPLIT, ContainerMemory.ofProcess().guard());
    try (Reconciliation reconciliation =
        new Reconciliation(register, file.content(), limits, Reconciliation.Capacity.WITH_DISK)) {
      return print(reconciliation.run(options, range), messages);
    } catch (IOException | UncheckedIOException e) {
      return messages.fail(e);
    } catch (RequestFailedException e) {
      return CommandOutput.fail(spec, e.failure());
    } catch (ContainerMemory.FullException | OutOfMemoryError e) {
      return CommandOutput.fail(spec, FileMessages.outOfMemory(e, SPLIT));
    }
  }

  private ComparedRange range() {
    try {
      return new ComparedRange(period, series, day("--from", from), day("--to", to));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--to " + e.getMessage(), e);
    }
  }

  private @Nullable LocalDate day(String option, @Nullable String text) {
    try {
      return text == null ? null : LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new ParameterException(
          spec.commandLine(), option + " must be a date such as 2026-12-31", e);
    }
  }

  /** Streams the lists, which may be longer than memory. */
  private int print(ReconciliationReport report, FileMessages messages) throws IOException {
    messages.describe(report.file(), report.skipped(), report.warnings());
    PrintWriter out = spec.commandLine().getOut();
    if (client.output() == ClientOptions.Output.JSON) {
      ApiJson.MAPPER.writer().without(StreamWriteFeature.AUTO_CLOSE_TARGET).writeValue(out, report);
      out.print('\n');
    } else if (report.problems().isEmpty()) {
      report.onlyHere().forEach(each -> out.print(line("only here", each)));
      report.onlyInFile().forEach(each -> out.print(line("only in file", each)));
      report.differing().forEach(each -> out.print(line("differing", each)));
      if (client.output() == ClientOptions.Output.TABLE) {
        out.print(
            "matching %d, only here %d, only in file %d, differing %d\n"
                .formatted(
                    report.matching(),
                    report.onlyHereCount(),
                    report.onlyInFileCount(),
                    report.differingCount()));
      }
    }
    out.flush();
    if (!report.problems().isEmpty()) {
      return messages.refuse("nothing was compared", report.problems(), report.suggestedOptions());
    }
    boolean agrees =
        report.onlyHereCount() + report.onlyInFileCount() + report.differingCount() == 0;
    return (agrees ? ExitCode.OK : ExitCode.FAILED).code();
  }

  private String line(String list, Discrepancy document) {
    StringJoiner details = new StringJoiner(", ");
    if (document.row() != null) {
      details.add("row " + document.row());
    }
    if (document.differences().isEmpty()) {
      Stream.<@Nullable String>of(document.ref(), document.date(), document.state())
          .filter(Objects::nonNull)
          .forEach(details::add);
    }
    document
        .differences()
        .forEach(each ->
            details.add(
                each.field()
                    + " is '"
                    + each.here()
                    + "' here and '"
                    + each.inFile()
                    + "' in the file"));
    String id = Cells.oneLine(document.id());
    String text = Cells.oneLine(details.toString());
    return client.output() == ClientOptions.Output.PLAIN
        ? list.replace(' ', '_') + "\t" + id + "\t" + text + "\n"
        : "%-12s  %s  %s\n".formatted(list, id, text);
  }
}
