package io.tidemark.tools.document;

import io.tidemark.http.api.file.FileImportReport;
import io.tidemark.http.api.file.ImportPreview;
import io.tidemark.http.api.file.RowProblem;
import io.tidemark.http.api.register.ImportResult;
import io.tidemark.http.json.ApiJson;
import io.tidemark.importer.ContainerMemory;
import io.tidemark.importer.FileImport;
import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.table.FileLimits;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Imports the documents of a file. */
@Command(
    name = "import",
    description = {
      "Record the documents that another system numbered, from its export.",
      "Needs a gapless sequence. Checks the whole file first, and writes nothing if a row has a"
          + " problem. Safe to repeat."
    },
    footer = {"", "Example:", "  tidemark documents import invoices invoices.csv --dry-run"})
final class DocumentsImportCommand implements Callable<Integer> {

  /** The documents of a file are held in memory. */
  private static final int ROWS_MAX = 500_000;

  private static final int TEXT_CHARS_MAX = 128 << 20;
  private static final String SPLIT = "split it, and import the parts one after another";
  private static final long PROGRESS_NANOS = 1_000_000_000;

  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private FileArguments file;
  @Mixin private ConfirmationPrompt prompt;

  @Option(names = "--dry-run", description = "Only check the file, and print the next IDs.")
  private boolean dryRun;

  @Option(
      names = "--update",
      description =
          "Also apply the file's cancellations to recorded documents, and fill in their missing"
              + " refs, dates, reasons and links.")
  private boolean update;

  @Option(
      names = "--overwrite",
      description =
          "Update, and also correct an earlier import: replace recorded dates and reasons, and"
              + " reverse the cancellations that came with it.")
  private boolean overwrite;

  @Option(
      names = "--allow-jump",
      description = "Accept a row that skips over 1,000 numbers. They can never be issued.")
  private boolean allowsJump;

  @Override
  public Integer call() {
    FileOptions options =
        file.options()
            .with("update", String.valueOf(update))
            .with("overwrite", String.valueOf(overwrite))
            .with("allow_jump", String.valueOf(allowsJump));
    FileMessages messages = new FileMessages(spec, file.name());
    RegisterClient register = new RegisterClient(client, file.namespace(), messages::notice);
    Runnable guard = ContainerMemory.ofProcess().guard();
    FileLimits limits = FileLimits.ofProcess(ROWS_MAX, TEXT_CHARS_MAX, SPLIT, guard);
    Progress progress = new Progress(messages, guard);
    try {
      return print(
          new FileImport(register, file.content(), limits, progress).run(options, dryRun),
          messages);
    } catch (IOException | UncheckedIOException e) {
      return messages.fail(e);
    } catch (RequestFailedException e) {
      return progress.stop(e.failure());
    } catch (FileImport.LateConflictException e) {
      return progress.stop(Failure.of(ExitCode.CONFLICT, String.valueOf(e.getMessage())));
    } catch (ContainerMemory.FullException | OutOfMemoryError e) {
      return progress.stop(FileMessages.outOfMemory(e, SPLIT));
    }
  }

  private int print(FileImportReport report, FileMessages messages) throws IOException {
    messages.describe(report.file(), report.skipped(), report.warnings());
    if (dryRun && client.output() != ClientOptions.Output.JSON) {
      messages.preview(report.preview());
    } else if (report.problems().isEmpty()) {
      messages.summarize(report.preview());
    }
    if (client.output() == ClientOptions.Output.JSON) {
      CommandOutput.print(spec, ApiJson.MAPPER.writeValueAsString(report));
    }
    if (!report.problems().isEmpty()) {
      return messages.refuse("nothing was imported", report.problems(), report.suggestedOptions());
    }
    if (client.output() == ClientOptions.Output.TABLE) {
      CommandOutput.print(spec, summary(report));
      report.lines().forEach(line -> CommandOutput.print(spec, nextId(line)));
    } else if (client.output() == ClientOptions.Output.PLAIN) {
      CommandOutput.print(
          spec,
          report.imported()
              + "\t"
              + report.unchanged()
              + (update || overwrite ? "\t" + report.updated() : ""));
      report.lines().forEach(line -> messages.notice(nextId(line)));
    }
    return ExitCode.OK.code();
  }

  private String summary(FileImportReport report) {
    String counts =
        "%s %d, unchanged %d"
            .formatted(dryRun ? "would import" : "imported", report.imported(), report.unchanged());
    return (update || overwrite || report.updated() > 0)
        ? "%s, %s %d".formatted(counts, dryRun ? "would update" : "updated", report.updated())
        : counts;
  }

  private String nextId(ImportResult.ImportedLine line) {
    String which =
        (line.series() == null ? "" : " of series " + line.series())
            + (line.period() == null ? "" : " in " + line.period());
    String verb = dryRun ? "would be" : "is";
    return line.nextId() == null
        ? "no ID%s %s left".formatted(which, verb)
        : "the next ID%s %s %s"
            .formatted(which, line.to() == line.from() ? "stays" : verb, line.nextId());
  }

  private final class Progress implements FileImport.Listener {
    private final FileMessages messages;
    private final Runnable guard;
    private long reportedNanos = System.nanoTime();
    private @Nullable String written;

    Progress(FileMessages messages, Runnable guard) {
      this.messages = messages;
      this.guard = guard;
    }

    @Override
    public void checked(int done, int total) {
      report("checked", done, total);
    }

    @Override
    public void written(int done, int total) {
      written = "%d of %d rows".formatted(done, total);
      report("processed", done, total);
    }

    @Override
    public boolean confirmsJumps(List<RowProblem> jumps, ImportPreview preview) {
      if (!prompt.canConfirm()) {
        return false;
      }
      if (!dryRun) {
        messages.preview(preview);
      }
      jumps.forEach(jump -> messages.notice(messages.text(jump)));
      return prompt.confirm("An import that skips numbers can't be undone.", file.namespace());
    }

    private void report(String verb, int done, int total) {
      if (done < total) {
        guard.run();
      }
      if (done > 0 && (done == total || System.nanoTime() - reportedNanos >= PROGRESS_NANOS)) {
        messages.notice("%s %d of %d rows".formatted(verb, done, total));
        reportedNanos = System.nanoTime();
      }
    }

    int stop(Failure failure) {
      List<String> lines = new ArrayList<>(failure.lines());
      if (written != null) {
        lines.add("stopped after %s; run the command again to import the rest".formatted(written));
      }
      return CommandOutput.fail(spec, new Failure(failure.exitCode(), lines));
    }
  }
}
