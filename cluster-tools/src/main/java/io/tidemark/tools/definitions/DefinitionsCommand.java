package io.tidemark.tools.definitions;

import picocli.CommandLine.Command;

/** Groups the commands that keep definitions in a file. */
@Command(
    name = "definitions",
    description = "Keep tenants, namespaces and token issuers in a file.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark definitions apply ids.yaml --dry-run"},
    subcommands = {DefinitionsExportCommand.class, DefinitionsApplyCommand.class})
public final class DefinitionsCommand {}
