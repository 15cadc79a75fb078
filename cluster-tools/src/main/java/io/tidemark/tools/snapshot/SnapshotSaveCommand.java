package io.tidemark.tools.snapshot;

import io.tidemark.crypto.MasterKeys;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.operate.encryption.MasterKeySourceException;
import io.tidemark.node.operate.offline.OfflineBackup;
import io.tidemark.server.command.ExitCode;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.Progress;
import io.tidemark.snapshot.ProgressReporter;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.encrypted.BackupKey;
import io.tidemark.snapshot.encrypted.EncryptedBackup;
import io.tidemark.store.StoreFailedException;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.encryption.MasterKeyOptions;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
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

/** Saves a backup of a running cluster, or from a stopped node. */
@Command(
    name = "save",
    description = {
      "Save a backup of the whole cluster to a file, from any node.",
      "The backup includes everything acknowledged before the command started. The file"
          + " appears under its name only once it is complete and its checksum is verified.",
      "An encrypted cluster encrypts the backup with its master key. You only need that key here"
          + " to verify more than the header and the length.",
      "With --data-dir, it needs no cluster, and saves what a stopped node knew to be committed."
          + " An encrypted directory needs its master key."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark snapshot save /backups/tidemark-2026-11-22.snapshot",
      "  tidemark snapshot save tidemark.snapshot --encrypt-to backup.key",
      "  tidemark snapshot save tidemark.snapshot --data-dir /var/lib/tidemark"
    })
final class SnapshotSaveCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "FILE", description = "The file to write.")
  private Path file = Path.of("");

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "Read the data directory of a stopped node, without changing it.")
  private @Nullable Path dataDir;

  @Option(
      names = "--until-damage",
      description = "With --data-dir, save what precedes damage in the log instead of failing.")
  private boolean untilDamage;

  @Option(names = "--force", description = "Replace FILE if it exists.")
  private boolean force;

  @Option(
      names = "--encrypt-to",
      paramLabel = "KEY_FILE",
      description =
          "Encrypt the backup with the key (64 hexadecimal digits) or passphrase in this file.")
  private @Nullable Path keyFile;

  @Option(
      names = "--plaintext",
      description = "Save an unencrypted file, even of an encrypted cluster.")
  private boolean plaintext;

  @Mixin private MasterKeyOptions masterKeyOptions;

  @Override
  public Integer call() throws IOException {
    if (Files.exists(file) && !force) {
      return fail(ExitCode.FAILED, "%s exists; give --force to replace it".formatted(file));
    }
    if (plaintext && keyFile != null) {
      return fail(ExitCode.USAGE, "give --plaintext or --encrypt-to, not both");
    }
    if (dataDir != null && spec.commandLine().getParseResult().hasMatchedOption("--endpoints")) {
      return fail(ExitCode.USAGE, "give --data-dir or --endpoints, not both");
    }
    if (untilDamage && dataDir == null) {
      return fail(ExitCode.USAGE, "--until-damage needs --data-dir DIR");
    }
    BackupKey key;
    MasterKeys masterKeys;
    try {
      masterKeys = masterKeyOptions.load();
      key = keyFile == null ? null : BackupKey.read(keyFile);
    } catch (MasterKeySourceException e) {
      return fail(ExitCode.KEY_MISSING, String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      return fail(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
    if (dataDir != null) {
      return saveStopped(dataDir, key, masterKeys);
    }
    SnapshotDownload.Result downloaded;
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      downloaded =
          new SnapshotDownload(client.endpoints(), progress, key, plaintext || key != null)
              .to(file);
    }
    return switch (downloaded) {
      case SnapshotDownload.Result.Saved(Path temporary) -> finish(temporary, key, masterKeys);
      case SnapshotDownload.Result.Failed(Failure failure) -> CommandOutput.fail(spec, failure);
    };
  }

  private int saveStopped(Path directory, @Nullable BackupKey key, MasterKeys masterKeys) {
    OfflineBackup.Report report;
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      report =
          new OfflineBackup(masterKeys, key, plaintext, untilDamage, progress)
              .save(directory, file);
    } catch (StartRefusedException e) {
      return fail(ExitCode.CONFLICT, String.valueOf(e.getMessage()));
    } catch (MissingKeyException e) {
      return fail(ExitCode.KEY_MISSING, "nothing was saved: " + e.getMessage());
    } catch (AccessDeniedException e) {
      return fail(ExitCode.FAILED, "nothing was saved: this user can't access " + e.getFile());
    } catch (IOException
        | UncheckedIOException
        | StoreFailedException
        | BrokenSnapshotException e) {
      return fail(ExitCode.FAILED, "nothing was saved: " + e.getMessage());
    }
    report.warnings().forEach(line -> spec.commandLine().getErr().println("warning: " + line));
    spec.commandLine().getErr().flush();
    OfflineText text = new OfflineText(file, report);
    CommandOutput.print(
        spec,
        switch (client.output()) {
          case JSON -> text.json();
          case PLAIN -> file.toString();
          case TABLE -> text.table();
        });
    return ExitCode.OK.code();
  }

  private int finish(Path temporary, @Nullable BackupKey key, MasterKeys masterKeys)
      throws IOException {
    String report;
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      report = verify(temporary, key, masterKeys, progress);
      progress.begin("syncing the file", Progress.UNKNOWN);
      SnapshotDownload.publish(temporary, file);
    } catch (BrokenSnapshotException e) {
      return fail(ExitCode.FAILED, "what the node sent " + e.found());
    } catch (MissingKeyException e) {
      return fail(ExitCode.KEY_MISSING, "nothing was saved: " + e.getMessage());
    } catch (UncheckedIOException | IOException e) {
      return fail(ExitCode.FAILED, "%s can't be written: %s".formatted(file, e.getMessage()));
    } finally {
      Files.deleteIfExists(temporary);
    }
    CommandOutput.print(spec, report);
    return ExitCode.OK.code();
  }

  /** Verifies as much as the given keys allow, and returns what to print. */
  private String verify(
      Path temporary, @Nullable BackupKey key, MasterKeys masterKeys, Progress progress)
      throws IOException {
    String masterId = EncryptedBackup.claimedMasterKey(temporary).orElse(null);
    if (masterId != null && !masterKeyOptions.isGiven()) {
      return reportUnverified(masterId, Files.size(temporary));
    }
    BackupKey reading = masterId == null ? key : BackupKey.of(masterKeys.require(masterId));
    SnapshotSource source =
        reading == null ? SnapshotSource.of(temporary) : new EncryptedBackup(temporary, reading);
    SnapshotContent content = SnapshotFile.inspect(source.reportingTo(progress));
    return switch (client.output()) {
      case JSON -> new SnapshotText(file, content, InstantSource.system()).json();
      case PLAIN -> file.toString();
      case TABLE ->
          "saved %s: %d bytes, cluster %s at index %d%s"
              .formatted(
                  file,
                  content.summary().sizeBytes(),
                  content.summary().clusterId(),
                  content.summary().applied().index(),
                  masterId == null ? "" : ", encrypted with master key " + masterId);
    };
  }

  private String reportUnverified(String masterId, long sizeBytes) {
    return switch (client.output()) {
      case JSON ->
          ApiJson.MAPPER
              .createObjectNode()
              .put("file", file.toString())
              .put("size_bytes", sizeBytes)
              .put("master_key_id", masterId)
              .put("verified", false)
              .toString();
      case PLAIN -> file.toString();
      case TABLE ->
          ("saved %s: %d bytes, encrypted with master key %s\n"
                  + "To verify its content, run: tidemark snapshot status %s --encryption-key-file"
                  + " FILE")
              .formatted(file, sizeBytes, masterId, file);
    };
  }

  private int fail(ExitCode code, String line) {
    return CommandOutput.fail(spec, new Failure(code, List.of(line)));
  }
}
