package io.tidemark.tools.namespace;

import picocli.CommandLine.Command;

/** Groups the commands for series. */
@Command(
    name = "series",
    description = "List, read and delete the series of a sequence.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark series get chat room:7 room:8"},
    subcommands = {SeriesListCommand.class, SeriesGetCommand.class, SeriesDeleteCommand.class})
public final class SeriesCommand {}
