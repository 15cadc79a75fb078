package io.tidemark.tools.encryption;

import picocli.CommandLine.Command;

/** Groups the commands for encryption at rest. */
@Command(
    name = "encryption",
    description = "Manage encryption at rest and its keys.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Examples:", "  tidemark encryption keygen master.key"},
    subcommands = {EncryptionKeygenCommand.class})
public final class EncryptionCommand {}
