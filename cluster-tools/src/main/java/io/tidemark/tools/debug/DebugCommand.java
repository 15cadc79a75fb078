package io.tidemark.tools.debug;

import picocli.CommandLine.Command;

/** Groups the troubleshooting commands. */
@Command(
    name = "debug",
    description = "Collect diagnostics for troubleshooting.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = DebugBundleCommand.class,
    footer = {"", "Example:", "  tidemark debug bundle tidemark.tar.gz"})
public final class DebugCommand {}
