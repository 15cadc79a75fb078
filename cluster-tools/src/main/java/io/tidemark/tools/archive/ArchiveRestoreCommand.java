package io.tidemark.tools.archive;

import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.identity.StartRefusedException;
import io.tidemark.node.recovery.archive.restore.ArchiveRestore.Flag;
import io.tidemark.node.recovery.archive.restore.ReplayReport;
import io.tidemark.node.recovery.archive.restore.WorkDirectory;
import io.tidemark.server.command.ExitCode;
import io.tidemark.tools.archive.ReplayOptions.Session;
import io.tidemark.tools.client.Failure;
import io.tidemark.tools.output.CommandOutput;
import io.tidemark.tools.output.ConfirmationPrompt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Turns an archive into a data directory or a backup file for a new cluster. */
@Command(
    name = "restore",
    description = {
      "Replay the archive, fence it, and restore a node or write a backup. Needs no cluster.",
      "The fence halts the old cluster for good, so on a terminal it asks first. For a drill, use"
          + " 'tidemark archive verify'. Use the original archive, not a copy. If the command is"
          + " interrupted, run it again: it names any files that are in the way.",
      "For an exact restore, run it on each node with --config and --never-forced. Otherwise run it"
          + " once with --to, and give that file to 'tidemark snapshot restore'."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark archive restore --config node.yaml --never-forced",
      "  tidemark archive restore s3://backups/tidemark --to restored.snapshot"
    })
final class ArchiveRestoreCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private ReplayOptions options;
  @Mixin private ConfirmationPrompt consent;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "The backup to write or replace. Its directory also holds the temporary files.")
  private @Nullable Path file;

  @Option(
      names = "--never-forced",
      description =
          "Confirm that, after the archive's last entry, nobody left sync mode with --force or"
              + " restored a plain backup. An exact restore needs this. If it is untrue, IDs are"
              + " issued again.")
  private boolean neverForced;

  @Option(
      names = "--fence-live",
      description = "Fence the archive even if a cluster still writes to it.")
  private boolean fenceLive;

  @Override
  public Integer call() {
    Path backup = file;
    try {
      return backup == null ? restoreNode() : options.run(session -> writeFile(session, backup));
    } catch (CancellationException _) {
      return ExitCode.FAILED.code(); // The prompt has said so.
    }
  }

  private ExitCode writeFile(Session session, Path backup) throws IOException {
    ReplayReport report =
        session.archive().restore(backup, flags(), found -> confirm(session, found));
    options.print(new ReplayText(report, session.arguments(), backup, null));
    return ExitCode.OK;
  }

  private int restoreNode() {
    if (!neverForced || !options.usesNodeSettings()) {
      throw new ParameterException(
          spec.commandLine(),
          "give --to FILE, or --config and --never-forced for an exact restore of this node");
    }
    NodeConfig config;
    try {
      config = options.node();
    } catch (IllegalArgumentException e) {
      return CommandOutput.fail(spec, Failure.of(ExitCode.USAGE, String.valueOf(e.getMessage())));
    }
    return options.run(session -> writeNode(session, config));
  }

  private ExitCode writeNode(Session session, NodeConfig config)
      throws IOException, StartRefusedException {
    RestoredNode.requireUsable(config.dataDir());
    Consumer<ReplayReport> beforeFence =
        found -> {
          RestoredNode.requireExact(found);
          confirm(session, found);
        };
    try (WorkDirectory work = WorkDirectory.createIn(options.workDirectory())) {
      Path backup = work.path().resolve("exact.snapshot");
      ReplayReport report = session.archive().restore(backup, flags(), beforeFence);
      RestoredNode node = RestoredNode.write(config, backup, report, session);
      options.print(new ReplayText(report, session.arguments(), null, node));
      return ExitCode.OK;
    }
  }

  private void confirm(Session session, ReplayReport found) {
    String consequence =
        """
        Cluster %s last wrote to %s %s ago, in %s mode.
        The fence halts it for good, even if it is only cut off from the store.
        For a drill, use 'tidemark archive verify --to FILE' instead.\
        """
            .formatted(
                found.cluster().clusterId(),
                session.arguments().location(),
                ReplayText.format(found.age()),
                found.mode().word());
    if (!options.withoutProgress(() -> consent.confirmOnTerminal(consequence, "fence"))) {
      throw new CancellationException();
    }
  }

  private Set<Flag> flags() {
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    if (neverForced) {
      flags.add(Flag.NEVER_FORCED);
    }
    if (fenceLive) {
      flags.add(Flag.FENCE_LIVE);
    }
    return flags;
  }
}
