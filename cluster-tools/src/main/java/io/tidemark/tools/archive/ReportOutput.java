package io.tidemark.tools.archive;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.http.api.archive.ArchiveProgress;
import io.tidemark.http.api.archive.ArchiveProgress.ArchiveBase;
import io.tidemark.http.api.archive.ArchiveProgress.BaseUpload;
import io.tidemark.http.api.archive.ArchiveReport;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.output.Columns;
import io.tidemark.tools.output.CommandOutput;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Fetches and prints the state of the archive. */
final class ReportOutput {
  static final String PATH = "/v1/cluster/archive";

  private ReportOutput() {}

  static ApiResult fetch(ClientOptions client) {
    return client.call(ApiCall.get(PATH));
  }

  /** Returns the report in a result, or null if the request failed. */
  static @Nullable ArchiveReport reportIn(ApiResult result) {
    return result instanceof ApiResult.Response response && response.succeeded()
        ? response.as(ArchiveReport.class)
        : null;
  }

  /** Prints a report or an error, and returns the exit code. */
  static int print(CommandSpec spec, ClientOptions client, ApiResult result) {
    ArchiveReport report = reportIn(result);
    if (report == null || client.output() == ClientOptions.Output.JSON) {
      return CommandOutput.print(spec, result);
    }
    CommandOutput.print(
        spec,
        client.output() == ClientOptions.Output.PLAIN
            ? Columns.tabbed(rows(report))
            : Columns.aligned(List.of("FIELD", "VALUE"), rows(report)) + "\n" + summary(report));
    return ExitCode.OK.code();
  }

  /** Describes what the writer is doing. */
  static String progress(ArchiveReport report) {
    ArchiveProgress writer = report.writer();
    if (writer == null) {
      return "no leader reports on it";
    }
    if (writer.error() != null) {
      return "%s can't write it: %s".formatted(writer.node(), writer.error());
    }
    BaseUpload upload = writer.baseUpload();
    return upload == null
        ? "its lag is " + lag(writer)
        : "writing a base backup, " + describe(upload);
  }

  private static List<List<String>> rows(ArchiveReport report) {
    List<List<String>> rows = new ArrayList<>();
    add(rows, "mode", report.mode());
    add(rows, "pending mode", report.pendingMode());
    add(rows, "forced", report.forced() ? "yes; don't restore with --never-forced" : null);
    ArchiveProgress writer = report.writer();
    if (writer != null) {
      ArchiveBase base = writer.lastBase();
      BaseUpload upload = writer.baseUpload();
      add(rows, "location", writer.location());
      add(rows, "writer", writer.node());
      add(rows, "lag", lag(writer));
      add(rows, "archived index", writer.archivedIndex());
      add(rows, "last segment", writer.lastSegment());
      add(rows, "last base", base == null ? Columns.NOTHING : describe(base));
      add(rows, "next base", upload == null ? null : describe(upload));
      add(rows, "error", writer.error());
    }
    return rows;
  }

  private static void add(List<List<String>> rows, String field, @Nullable Object value) {
    if (value != null) {
      rows.add(List.of(field, value.toString()));
    }
  }

  private static String summary(ArchiveReport report) {
    if (report.mode().equals(ArchiveMode.OFF.word())) {
      return "The archive is off. Start every node with --archive URL, then run: tidemark archive"
          + " enable";
    }
    if (!report.restorable()) {
      return "The archive is not known to be restorable: " + progress(report);
    }
    return "The cluster can be restored up to the archived index."
        + (report.mode().equals(ArchiveMode.SYNC.word())
            ? " Responses wait until they are archived."
            : "");
  }

  private static String lag(ArchiveProgress writer) {
    return "%d ms, %d %s"
        .formatted(
            writer.lagMillis(),
            writer.lagEntries(),
            writer.lagEntries() == 1 ? "entry" : "entries");
  }

  private static String describe(ArchiveBase base) {
    return "%s, index %d, %s"
        .formatted(
            base.time().truncatedTo(ChronoUnit.SECONDS), base.index(), size(base.sizeBytes()));
  }

  private static String describe(BaseUpload upload) {
    return upload.sizeBytes() == 0
        ? "taking a snapshot"
        : "%s of %s".formatted(size(upload.sentBytes()), size(upload.sizeBytes()));
  }

  private static String size(long bytes) {
    return bytes < 1 << 20 ? bytes + " bytes" : (bytes >> 20) + " MiB";
  }
}
