package io.tidemark.tools.snapshot;

import picocli.CommandLine.Command;

/** Groups the backup and snapshot commands. */
@Command(
    name = "snapshot",
    description = "Save, inspect and restore backups, or take a node snapshot.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      SnapshotSaveCommand.class,
      SnapshotStatusCommand.class,
      SnapshotRestoreCommand.class,
      SnapshotTakeCommand.class
    },
    footer = {"", "Example:", "  tidemark snapshot save tidemark.snapshot"})
public final class SnapshotCommand {}
