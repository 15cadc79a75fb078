package io.tidemark.tools.document;

import io.tidemark.importer.document.FileOptions;
import io.tidemark.importer.table.FileContent;
import io.tidemark.tools.client.MayBeEmpty;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** A file of documents, and the options that say how to read it. */
final class FileArguments {

  /** Longer input from a pipe goes to a temporary file, because it is read more than once. */
  private static final int PIPED_BYTES_IN_MEMORY_MAX = 8 << 20;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "NAME", description = "The namespace.")
  private String namespace = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "CSV, a text list or an .xlsx workbook; - for standard input.")
  private String file = "";

  @Option(
      names = "--column",
      paramLabel = "COLUMN=HEADING",
      description =
          "The heading of id, ref, date, state, transaction, reason, corrects or"
              + " corrects_namespace, such as id='Invoice no'. An empty heading ignores the"
              + " column.")
  private List<String> columns = new ArrayList<>();

  @Option(
      names = "--where",
      paramLabel = "COLUMN=VALUE",
      description =
          "Keep only the rows with this value, or with != the others. A final * matches any rest."
              + " Can be repeated.")
  private List<String> where = new ArrayList<>();

  @Option(
      names = "--state",
      paramLabel = "WORD=STATE",
      description =
          "What a status word or a questioned value means: issued, cancelled or skip. Can be"
              + " repeated.")
  private List<String> states = new ArrayList<>();

  @MayBeEmpty
  @Option(
      names = "--cancelled-if",
      paramLabel = "COLUMN",
      description =
          "A yes or a date in this column means cancelled; with COLUMN=VALUE, only that value.")
  private List<String> cancelledIf = new ArrayList<>();

  @Option(names = "--sheet", paramLabel = "NAME", description = "The worksheet to read.")
  private @Nullable String sheet;

  @Option(
      names = "--date-format",
      paramLabel = "ORDER",
      description = "How to read a date such as 01/02/2026: dmy, mdy or ymd.")
  private @Nullable String dateFormat;

  @Option(
      names = "--year",
      paramLabel = "YEAR",
      description = "The year of dates that have none (default: that of the ID).")
  private @Nullable String year;

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "The file's encoding, unless it is UTF-8, UTF-16 or Windows-1252.")
  private @Nullable String encoding;

  @Option(
      names = "--allow-missing-refs",
      description = "Import rows that have neither a ref nor a transaction.")
  private boolean allowsMissingRefs;

  @Option(
      names = "--allow-unusual-dates",
      description =
          "Accept dates that are in the future, implausibly old, or in another order than those of"
              + " another column.")
  private boolean allowsUnusualDates;

  @Option(
      names = "--allow-mostly-cancelled",
      description = "Accept a file in which most documents are cancelled.")
  private boolean allowsMostlyCancelled;

  String namespace() {
    return namespace;
  }

  String name() {
    return file;
  }

  FileOptions options() {
    FileOptions options =
        FileOptions.NONE
            .with("allow_missing_refs", String.valueOf(allowsMissingRefs))
            .with("allow_unusual_dates", String.valueOf(allowsUnusualDates))
            .with("allow_mostly_cancelled", String.valueOf(allowsMostlyCancelled));
    options = with(options, "column", columns.stream());
    options = with(options, "where", where.stream());
    options = with(options, "state", states.stream());
    options = with(options, "cancelled_if", cancelledIf.stream());
    options = with(options, "sheet", Stream.ofNullable(sheet));
    options = with(options, "date_format", Stream.ofNullable(dateFormat));
    options = with(options, "year", Stream.ofNullable(year));
    return with(options, "encoding", Stream.ofNullable(encoding));
  }

  private FileOptions with(FileOptions options, String name, Stream<String> values) {
    try {
      return options.with(name, values.toList());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          spec.commandLine(), SuggestedCommand.flag(name) + " " + e.getMessage(), e);
    }
  }

  FileContent content() throws IOException {
    boolean isStandardInput = file.equals("-");
    try (InputStream in = isStandardInput ? System.in : new FileInputStream(file)) {
      if (!isStandardInput && Files.isRegularFile(Path.of(file))) {
        return new FileContent.OnDisk(Path.of(file));
      }
      byte[] start = in.readNBytes(PIPED_BYTES_IN_MEMORY_MAX);
      if (start.length < PIPED_BYTES_IN_MEMORY_MAX) {
        return new FileContent.InMemory(start);
      }
      Path copy = Files.createTempFile("tidemark-", ".input");
      copy.toFile().deleteOnExit();
      try (OutputStream out = Files.newOutputStream(copy)) {
        out.write(start);
        in.transferTo(out);
      }
      return new FileContent.OnDisk(copy);
    }
  }
}
