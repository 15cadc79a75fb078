package io.tidemark.tools.encryption;

import picocli.CommandLine.Command;

/** Groups the commands for encryption at rest. */
@Command(
    name = "encryption",
    description = "Manage encryption at rest and its keys.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  tidemark encryption keygen master.key",
      "  tidemark encryption enable --wait"
    },
    subcommands = {
      EncryptionKeygenCommand.class,
      EncryptionEnableCommand.class,
      EncryptionStatusCommand.class,
      EncryptionRotateCommand.class
    })
public final class EncryptionCommand {}
