package io.tidemark.tools.cluster;

import picocli.CommandLine.Command;

/** Groups the commands that act on one node. */
@Command(
    name = "node",
    description = "Drain a node for maintenance, return it to service, or let it start over.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {NodeDrainCommand.class, NodeUndrainCommand.class, NodeForgetCommand.class},
    footer = {"", "Example:", "  tidemark node drain n2"})
public final class NodeCommand {}
