package io.tidemark.tools.archive;

import picocli.CommandLine.Command;

/** Groups the commands for the continuous archive. */
@Command(
    name = "archive",
    description = "Archive the cluster continuously, and restore it from the archive.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  tidemark archive enable --mode sync",
      "  tidemark archive status"
    },
    subcommands = {
      ArchiveEnableCommand.class,
      ArchiveStatusCommand.class,
      ArchiveSetModeCommand.class,
      ArchiveDisableCommand.class,
      ArchiveVerifyCommand.class,
      ArchiveRestoreCommand.class
    })
public final class ArchiveCommand {}
