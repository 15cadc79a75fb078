package io.tidemark.tools.snapshot;

import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.ProgressReporter;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.ExitCode;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Saves a backup of a running cluster. */
@Command(
    name = "save",
    description = {
      "Save a backup of the whole cluster to a file, from any node.",
      "The backup includes everything acknowledged before the command started. The file"
          + " appears under its name only once it is complete and its checksum is verified."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark snapshot save /backups/tidemark-2026-11-22.snapshot",
      "  tidemark snapshot save tidemark.snapshot --encrypt-to backup.key"
    })
final class SnapshotSaveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "FILE", description = "The file to write.")
  private Path file = Path.of("");

  @Option(names = "--force", description = "Replace FILE if it exists.")
  private boolean force;

  @Option(
      names = "--encrypt-to",
      paramLabel = "KEY_FILE",
      description =
          "Encrypt the backup with the key (64 hexadecimal digits) or passphrase in this file.")
  private @Nullable Path keyFile;

  @Override
  public Integer call() throws IOException {
    if (Files.exists(file) && !force) {
      return fail(ExitCode.FAILED, "%s exists; give --force to replace it".formatted(file));
    }
    BackupKey key;
    try {
      key = keyFile == null ? null : BackupKey.read(keyFile);
    } catch (IllegalArgumentException e) {
      return fail(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
    SnapshotDownload.Result downloaded;
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      downloaded = new SnapshotDownload(client.endpoints(), progress, key).to(file);
    }
    return switch (downloaded) {
      case SnapshotDownload.Result.Saved(Path temporary) ->
          finish(
              temporary,
              key == null ? SnapshotSource.of(temporary) : new EncryptedBackup(temporary, key));
      case SnapshotDownload.Result.Failed(Failure failure) -> CommandOutput.fail(spec, failure);
    };
  }

  private int finish(Path temporary, SnapshotSource source) throws IOException {
    SnapshotContent content;
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      content = SnapshotFile.inspect(source.reportingTo(progress));
      progress.begin("syncing the file", Progress.UNKNOWN);
      SnapshotDownload.publish(temporary, file);
    } catch (BrokenSnapshotException e) {
      return fail(ExitCode.FAILED, "what the node sent " + e.found());
    } catch (UncheckedIOException | IOException e) {
      return fail(ExitCode.FAILED, "%s can't be written: %s".formatted(file, e.getMessage()));
    } finally {
      Files.deleteIfExists(temporary);
    }
    SnapshotText text = new SnapshotText(file, content, InstantSource.system());
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> text.json();
          case PLAIN -> file.toString();
          case TABLE ->
              "saved %s: %d bytes, cluster %s at index %d"
                  .formatted(
                      file,
                      content.summary().sizeBytes(),
                      content.summary().clusterId(),
                      content.summary().applied().index());
        });
    return ExitCode.OK.code();
  }

  private int fail(ExitCode code, String line) {
    return CommandOutput.fail(spec, new Failure(code, List.of(line)));
  }
}
