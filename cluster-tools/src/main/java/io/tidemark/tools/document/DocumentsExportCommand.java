package io.tidemark.tools.document;

import io.tidemark.http.api.register.DocumentPage;
import io.tidemark.http.api.register.ListedDocument;
import io.tidemark.http.csv.CsvTable;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.CsvOptions;
import io.tidemark.tools.output.CsvPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes documents as CSV. */
@Command(
    name = "export",
    description = "Write documents as CSV, in the order of issue.",
    footer = {
      "",
      "Examples:",
      "  tidemark documents export invoices > invoices.csv",
      "  tidemark documents export invoices 2026.csv --period 2026 --excel"
    })
final class DocumentsExportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;
  @Mixin private DocumentSelection selection;
  @Mixin private CsvOptions csv;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "The file to write, which appears only once it is complete (default: standard output).")
  private @Nullable Path file;

  @Option(names = "--force", description = "Replace FILE if it exists.")
  private boolean force;

  @Override
  public Integer call() throws IOException {
    CsvPages<ListedDocument> pages =
        new CsvPages<>(
            spec, client, selection.path(), DocumentPage.class, CsvTable.documents(csv.format()));
    if (file == null || file.toString().equals("-")) {
      return pages.print();
    }
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      return fail("%s is not a regular file; omit it to write to standard output".formatted(file));
    }
    if (Files.exists(file) && !force) {
      return fail("%s exists; give --force to replace it".formatted(file));
    }
    return pages.save(file);
  }

  private int fail(String message) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, message));
  }
}
