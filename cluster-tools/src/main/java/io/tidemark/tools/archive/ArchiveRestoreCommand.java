package io.tidemark.tools.archive;

import io.tidemark.node.archive.restore.ArchiveRestore.Flag;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Turns an archive into a backup file for a new cluster. */
@Command(
    name = "restore",
    description = {
      "Replay the archive, fence it, and write a backup for 'tidemark snapshot restore'. Needs no"
          + " cluster.",
      "The fence halts the old cluster for good; for a drill, use 'tidemark archive verify'. Run"
          + " this once for all nodes, on the original archive and not on a copy. If it is"
          + " interrupted, run it again."
    },
    footer = {
      "",
      "Example:",
      "  tidemark archive restore s3://backups/tidemark --to restored.snapshot \\",
      "    --never-forced"
    })
final class ArchiveRestoreCommand implements Callable<Integer> {

  @Mixin private ReplayOptions options;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "FILE",
      description = "The backup to write or replace. Its directory also holds the temporary files.")
  private Path file = Path.of("");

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
    Set<Flag> flags = EnumSet.noneOf(Flag.class);
    if (neverForced) {
      flags.add(Flag.NEVER_FORCED);
    }
    if (fenceLive) {
      flags.add(Flag.FENCE_LIVE);
    }
    return options.run(archive -> archive.restore(file, flags), file);
  }
}
