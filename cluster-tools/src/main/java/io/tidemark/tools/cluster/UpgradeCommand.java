package io.tidemark.tools.cluster;

import picocli.CommandLine.Command;

/** Groups the commands for upgrades. */
@Command(
    name = "upgrade",
    description = "Show the state of an upgrade, or finish it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark upgrade status"},
    subcommands = {UpgradeStatusCommand.class, UpgradeFinishCommand.class})
public final class UpgradeCommand {}
