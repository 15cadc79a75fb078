package io.tidemark.tools.document;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.tidemark.http.file.document.Column;
import io.tidemark.http.file.document.DateOrder;
import io.tidemark.http.file.document.DocumentFile;
import io.tidemark.http.file.document.UnreadableFileException;
import io.tidemark.http.json.ApiJson;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.namespace.NamespacePath;
import io.tidemark.tools.output.CommandOutput;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Imports the documents of a CSV file. */
@Command(
    name = "import",
    description = {
      "Record the documents that another system numbered, from a CSV file.",
      "Checks the whole file first, and writes nothing if a row has a problem. Safe to repeat."
    },
    footer = {"", "Example:", "  tidemark documents import invoices invoices.csv --dry-run"})
final class DocumentsImportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(index = "0", paramLabel = "NAME", description = "A gapless sequence.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description =
          "CSV with the columns id and ref, and optionally date, state and transaction; - for"
              + " standard input.")
  private String file = "";

  @Option(names = "--dry-run", description = "Only check the file.")
  private boolean dryRun;

  @Option(
      names = "--date-format",
      paramLabel = "ORDER",
      description = "How to read a date such as 01/02/2026: dmy, mdy or ymd.")
  private @Nullable String dateFormat;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "The file's encoding, unless it is UTF-8, UTF-16 or Windows-1252.")
  private @Nullable Charset encoding;

  @Option(
      names = "--column",
      paramLabel = "COLUMN=HEADING",
      description =
          "A column's heading in the file, such as id='Invoice no'. An empty heading ignores the"
              + " column.")
  private Map<Column, String> headings = new EnumMap<>(Column.class);

  @Option(
      names = "--allow-missing-refs",
      description = "Accept rows that have neither a ref nor a transaction.")
  private boolean allowsMissingRefs;

  @Override
  public Integer call() throws InterruptedException, JsonProcessingException {
    DocumentFile.Hints hints =
        new DocumentFile.Hints(encoding, dateOrder(), headings, allowsMissingRefs);
    ApiClient api = new ApiClient(client.endpoints());
    DocumentFile documents;
    try (InputStream in = file.equals("-") ? System.in : new FileInputStream(file)) {
      documents = DocumentFile.read(in, hints);
    } catch (IOException e) {
      return fail("can't read " + e.getMessage());
    } catch (UnreadableFileException e) {
      return fail(file + " " + e.getMessage());
    }
    if (documents.rows().isEmpty() && documents.problems().isEmpty()) {
      notice(file + " has no rows below its header");
    } else if (documents.isEncodingAssumed()) {
      notice(file + " is not UTF-8 and is read as Windows-1252; pass --encoding if that is wrong");
    }
    documents.warnings().forEach(warning -> notice(file + " " + warning));
    ImportClient requests =
        new ImportClient(
            call -> api.call(client.addressed(call)), NamespacePath.of(name), this::notice);
    try {
      return print(new FileImport(requests, this::notice).run(documents, dryRun));
    } catch (ImportFailedException e) {
      return CommandOutput.fail(spec, e.failure());
    }
  }

  private @Nullable DateOrder dateOrder() {
    try {
      return dateFormat == null ? null : DateOrder.parse(dateFormat);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--date-format " + e.getMessage(), e);
    }
  }

  private int print(ImportReport report) throws JsonProcessingException {
    boolean isJson = client.output() == ClientOptions.Output.JSON;
    if (isJson) {
      CommandOutput.print(spec, ApiJson.MAPPER.writeValueAsString(report));
    }
    if (!report.problems().isEmpty()) {
      List<String> lines = new ArrayList<>();
      int count = report.problems().size();
      lines.add(
          "%s has %d problem%s; nothing was imported"
              .formatted(file, count, count == 1 ? "" : "s"));
      if (!isJson) {
        report.problems().forEach(problem -> lines.add("  " + problem.describe()));
      }
      return CommandOutput.fail(spec, new Failure(ExitCode.FAILED, lines));
    } else if (!isJson) {
      CommandOutput.print(
          spec,
          client.output() == ClientOptions.Output.PLAIN
              ? report.imported() + "\t" + report.unchanged()
              : "%s %d, unchanged %d"
                  .formatted(
                      dryRun ? "would import" : "imported", report.imported(), report.unchanged()));
    }
    return ExitCode.OK.code();
  }

  private void notice(String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }

  private int fail(String message) {
    return CommandOutput.fail(spec, Failure.of(ExitCode.FAILED, message));
  }
}
