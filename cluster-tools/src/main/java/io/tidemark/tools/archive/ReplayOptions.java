package io.tidemark.tools.archive;

import io.tidemark.archive.BrokenArchiveException;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.node.archive.restore.ArchiveRestore;
import io.tidemark.node.archive.restore.ReplayReport;
import io.tidemark.node.archive.restore.RestoreClock;
import io.tidemark.node.archive.restore.RestoreRefusedException;
import io.tidemark.node.archive.store.ArchiveLocation;
import io.tidemark.node.archive.store.ArchiveLocation.Bucket;
import io.tidemark.node.archive.store.ObjectStore;
import io.tidemark.node.encryption.MasterKeySourceException;
import io.tidemark.server.command.ExitCode;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.ProgressReporter;
import io.tidemark.store.StoreFailedException;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.encryption.MasterKeyOptions;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.snapshot.ProgressLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The arguments, progress, output and errors of the commands that replay an archive. */
final class ReplayOptions {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Parameters(
      paramLabel = "URL",
      description = "The archive: s3://BUCKET/PREFIX or file:///DIRECTORY.")
  private String url = "";

  @Option(
      names = "--archive-endpoint",
      paramLabel = "URL",
      description =
          "The S3 server, unless it is AWS (default: TIDEMARK_ARCHIVE_ENDPOINT or"
              + " AWS_ENDPOINT_URL).")
  private @Nullable String endpoint = variable("TIDEMARK_ARCHIVE_ENDPOINT");

  @Option(
      names = "--archive-region",
      paramLabel = "REGION",
      description = "The bucket's region (default: TIDEMARK_ARCHIVE_REGION or AWS_REGION).")
  private @Nullable String region = variable("TIDEMARK_ARCHIVE_REGION");

  @Option(
      names = "--outbound-ca-file",
      paramLabel = "FILE",
      description = "More CAs to trust for the S3 server (default: TIDEMARK_OUTBOUND_CA_FILE).")
  private @Nullable String caFile = variable("TIDEMARK_OUTBOUND_CA_FILE");

  @Mixin private MasterKeyOptions masterKeys;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "One of ${COMPLETION-CANDIDATES} (default: table).")
  private ClientOptions.Output output = ClientOptions.Output.TABLE;

  @FunctionalInterface
  interface Action {
    ReplayReport run(ArchiveRestore archive) throws IOException;
  }

  /**
   * Runs a replay, prints its result, and returns the exit code.
   *
   * @param file the backup that it writes; null if it only verifies
   */
  int run(Action action, @Nullable Path file) {
    ArchiveLocation location;
    try {
      location = location();
    } catch (IllegalArgumentException e) {
      return CommandOutput.fail(spec, Failure.of(ExitCode.USAGE, String.valueOf(e.getMessage())));
    }
    ArchiveRestore archive = null;
    ReplayReport report;
    try (ObjectStore store = location.open();
        ProgressReporter progress = ProgressLines.start(spec)) {
      List<MasterKey> keys = masterKeys.load().all();
      archive = new ArchiveRestore(store, () -> keys, progress, RestoreClock.ofMachine());
      report = action.run(archive);
    } catch (IOException
        | UncheckedIOException
        | StoreFailedException
        | BrokenSnapshotException
        | BrokenArchiveException
        | RestoreRefusedException
        | MissingKeyException
        | MasterKeySourceException e) {
      return CommandOutput.fail(spec, failure(e, archive != null && archive.mayHaveFenced()));
    }
    PrintWriter err = spec.commandLine().getErr();
    report.warnings().forEach(warning -> err.println("warning: " + warning));
    err.flush();
    ReplayText text = new ReplayText(report, file, location + storeFlags(), masterKeys.arguments());
    CommandOutput.print(spec, output == ClientOptions.Output.JSON ? text.json() : text.table());
    // A drill must not pass on a damaged archive, even if it can still be restored.
    return (file == null && !report.warnings().isEmpty() ? ExitCode.FAILED : ExitCode.OK).code();
  }

  private ArchiveLocation location() {
    ArchiveLocation location = ArchiveLocation.parse(url, endpoint, region);
    return caFile != null && location instanceof Bucket bucket
        ? new Bucket(
            bucket.name(), bucket.prefix(), bucket.endpoint(), bucket.region(), Path.of(caFile))
        : location;
  }

  private static Failure failure(Exception e, boolean mayHaveFenced) {
    List<String> lines = new ArrayList<>();
    // The message of a file system's exception is often only a path.
    lines.add(e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
    if (e instanceof BrokenArchiveException) {
      lines.add(
          "Put a damaged object back from a copy or an earlier version. Failing that, each object"
              + " in bases/ is a backup that 'tidemark snapshot restore' accepts with a bound.");
    }
    lines.add(
        mayHaveFenced
            ? "The archive may be fenced already. Repeat this command once the cause is fixed."
            : "Nothing was changed.");
    ExitCode code =
        switch (e) {
          case MissingKeyException _, MasterKeySourceException _ -> ExitCode.KEY_MISSING;
          case RestoreRefusedException _ -> ExitCode.CONFLICT;
          default -> ExitCode.FAILED;
        };
    return new Failure(code, lines);
  }

  private String storeFlags() {
    return (endpoint == null ? "" : " --archive-endpoint " + endpoint)
        + (region == null ? "" : " --archive-region " + region)
        + (caFile == null ? "" : " --outbound-ca-file " + caFile);
  }

  private static @Nullable String variable(String name) {
    String value = System.getenv(name);
    return value == null || value.isBlank() ? null : value;
  }
}
