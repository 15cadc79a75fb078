package io.tidemark.tools.snapshot;

import io.tidemark.access.ApiKeyText;
import io.tidemark.archive.BrokenArchiveException;
import io.tidemark.core.restore.Restoration;
import io.tidemark.core.state.Tables;
import io.tidemark.crypto.MasterKey;
import io.tidemark.crypto.MissingKeyException;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.operate.encryption.MasterKeySourceException;
import io.tidemark.node.recovery.restore.ClusterPlan;
import io.tidemark.node.recovery.restore.ExactRestorePlan;
import io.tidemark.node.recovery.restore.RestoreForecast;
import io.tidemark.node.recovery.restore.RestorePlan;
import io.tidemark.node.recovery.restore.RestoredDirectory;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.server.command.ExitCode;
import io.tidemark.snapshot.BrokenSnapshotException;
import io.tidemark.snapshot.ProgressReporter;
import io.tidemark.snapshot.SnapshotContent;
import io.tidemark.snapshot.SnapshotFile;
import io.tidemark.snapshot.SnapshotSource;
import io.tidemark.snapshot.SnapshotSummary;
import io.tidemark.store.StoreFailedException;
import io.tidemark.tools.client.ClientOptions;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates one node's data directory for a new cluster from a backup. */
@Command(
    name = "restore",
    description = {
      "Create the data directory for one node of a NEW cluster from a backup. Needs no"
          + " running node.",
      "An exact file from 'tidemark archive restore' needs only --config, or else --data-dir,"
          + " --name, --peers and any master key.",
      "With any other file, the old cluster may have issued IDs after the backup, so every number"
          + " line is raised past anything it could have reserved. You must supply that bound with"
          + " --reserved-at-most or --raise-by. Gapless sequences, new refs and new transactions"
          + " are then on hold until you run 'tidemark namespace resume'.",
      "Run it for one node; it prints the command for each other node. Start the nodes when all are"
          + " restored."
    },
    footer = {
      "",
      "Example:",
      "  tidemark snapshot restore tidemark.snapshot --config node.yaml \\",
      "    --reserved-at-most 1000 --old-cluster-stopped"
    })
final class SnapshotRestoreCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The backup.")
  private Path file = Path.of("");

  @Mixin private Decryption decryption;

  @Option(
      names = "--plaintext",
      description =
          "Create a cluster without encryption at rest. Otherwise the first master key encrypts"
              + " it, and a backup of an encrypted cluster requires one.")
  private boolean plaintext;

  @Mixin private TargetOptions target;

  @Mixin private BoundOptions bounds;

  @Option(
      names = "--old-cluster-stopped",
      description =
          "Confirm that all nodes of the old cluster are stopped and will never run again.")
  private boolean oldClusterStopped;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "One of ${COMPLETION-CANDIDATES} (default: table).")
  private ClientOptions.Output output = ClientOptions.Output.TABLE;

  @Override
  public Integer call() {
    try {
      bounds.requireValid();
      NodeConfig config = target.load();
      decryption.defaultTo(config.masterKeys());
      return restore(config, bounds.restoredMillis());
    } catch (IllegalArgumentException e) {
      return fail(ExitCode.USAGE, String.valueOf(e.getMessage()));
    }
  }

  private int restore(NodeConfig config, long restoredMillis) {
    try {
      SnapshotSource source = decryption.of(file);
      SnapshotContent backup;
      List<Consumer<Tables>> rules = new ArrayList<>();
      try (ProgressReporter progress = ProgressLines.start(spec)) {
        backup = SnapshotFile.inspect(source.reportingTo(progress), RestoreForecast.TABLES, rules);
      }
      if (backup.ofEncryptedCluster() && master() == null && !plaintext) {
        return fail(
            ExitCode.KEY_MISSING,
            file
                + " is a backup of an encrypted cluster; give a master key for the new cluster with"
                + " --encryption-key-file or --encryption-key-command, or --plaintext to restore it"
                + " without encryption");
      }
      RestoreText text =
          backup.isExact()
              ? restoreExactly(source, backup, config)
              : restoreWithBounds(source, backup, rules, config, restoredMillis);
      CommandOutput.print(spec, output == ClientOptions.Output.JSON ? text.json() : text.table());
      return ExitCode.OK.code();
    } catch (BrokenSnapshotException e) {
      return fail(ExitCode.FAILED, "%s %s".formatted(file, e.found()));
    } catch (MissingKeyException | MasterKeySourceException e) {
      return fail(ExitCode.KEY_MISSING, String.valueOf(e.getMessage()));
    } catch (StartRefusedException e) {
      return fail(
          e.kind() == StartRefusedException.Kind.CONFLICT ? ExitCode.CONFLICT : ExitCode.FAILED,
          String.valueOf(e.getMessage()));
    } catch (UncheckedIOException | IOException e) {
      // The message of a file system's exception is often only a path.
      String reason = e instanceof FileSystemException ? e.toString() : e.getMessage();
      return fail(ExitCode.FAILED, reason + "; repeat this command once the cause is fixed");
    }
  }

  private RestoreText restoreExactly(
      SnapshotSource source, SnapshotContent backup, NodeConfig config)
      throws StartRefusedException, IOException {
    bounds.requireNone(spec.commandLine().getParseResult());
    refuseIfPresent(Restoration.whyUnusable(backup.cluster()));
    ExactRestorePlan plan = new ExactRestorePlan(backup, config.peers());
    return new RestoreText(
        fileArguments(), target, config, backup, write(source, plan, config), null);
  }

  private RestoreText restoreWithBounds(
      SnapshotSource source,
      SnapshotContent backup,
      List<Consumer<Tables>> rules,
      NodeConfig config,
      long restoredMillis)
      throws StartRefusedException, IOException {
    bounds.requireBound();
    if (!oldClusterStopped) {
      throw new IllegalArgumentException(
          "does the old cluster still run? Stop all its nodes for good, then give"
              + " --old-cluster-stopped; two clusters would issue the same IDs");
    }
    ApiKeyText newRootKey = bounds.newRootKey(backup);
    RestorePlan plan = bounds.plan(backup, config, restoredMillis, newRootKey);
    refuseIfPresent(plan.restoration().refusal(backup.cluster()));
    RestoredDirectory.requireUnused(config.dataDir());
    RestoreForecast forecast = RestoreForecast.of(plan, rules);
    bounds.requireAccepted(forecast);
    ArchiveLocation archive = config.archive();
    if (archive != null && backup.fence() == 0 && bounds.isFirstRun()) {
      requireCovers(archive, source, plan);
    }
    PrintWriter err = spec.commandLine().getErr();
    forecast.warnings().forEach(warning -> err.println("warning: " + warning));
    err.flush();
    SnapshotSummary state = write(source, plan, config);
    return new RestoreText(
        fileArguments(), target, config, backup, state, new BoundsText(plan, forecast, newRootKey));
  }

  /** An archive that can't be read must not prevent the restore of a backup. */
  private void requireCovers(ArchiveLocation archive, SnapshotSource source, RestorePlan plan)
      throws StartRefusedException {
    Optional<String> shortfall;
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      shortfall =
          BoundCheck.shortfall(
              source.reportingTo(progress), plan, archive, decryption.masterKeys());
    } catch (IOException
        | UncheckedIOException
        | BrokenArchiveException
        | MissingKeyException
        | StoreFailedException e) {
      spec.commandLine()
          .getErr()
          .printf("warning: the bound was not checked against %s: %s%n", archive, e.getMessage());
      return;
    }
    if (shortfall.isPresent()) {
      throw new StartRefusedException(
          StartRefusedException.Kind.CONFLICT,
          "%s shows that the bound is too low: %s. Give a higher bound, or use 'tidemark archive restore', which has the newer state"
              .formatted(archive, shortfall.get()));
    }
  }

  private SnapshotSummary write(SnapshotSource source, ClusterPlan plan, NodeConfig config)
      throws StartRefusedException, IOException {
    try (ProgressReporter progress = ProgressLines.start(spec)) {
      return RestoredDirectory.write(
          source.reportingTo(progress), plan, config.dataDir(), config.name(), master());
    }
  }

  /** Returns the key that encrypts the new cluster, or null. */
  private @Nullable MasterKey master() {
    return plaintext ? null : decryption.masterKeys().all().stream().findFirst().orElse(null);
  }

  private String fileArguments() {
    return decryption.named(file) + (plaintext ? " --plaintext" : "");
  }

  private static void refuseIfPresent(@Nullable String refusal) {
    if (refusal != null) {
      throw new IllegalArgumentException(refusal);
    }
  }

  private int fail(ExitCode code, String line) {
    return CommandOutput.fail(spec, Failure.of(code, line));
  }
}
