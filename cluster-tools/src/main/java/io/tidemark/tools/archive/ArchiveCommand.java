package io.tidemark.tools.archive;

import picocli.CommandLine.Command;

/** Groups the archive's commands. */
@Command(
    name = "archive",
    description = "Manage, verify and restore the continuous archive.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {ArchiveVerifyCommand.class, ArchiveRestoreCommand.class},
    footer = {"", "Example:", "  tidemark archive verify s3://backups/tidemark"})
public final class ArchiveCommand {}
