package io.tidemark.tools.access;

import picocli.CommandLine.Command;

/** Groups the API key commands. */
@Command(
    name = "key",
    description = "Create, rotate and revoke API keys.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark key create --role issuer --namespace 'orders*'"},
    subcommands = {
      KeyCreateCommand.class,
      KeyListCommand.class,
      KeyGetCommand.class,
      KeyRotateCommand.class,
      KeyRevokeCommand.class
    })
public final class KeyCommand {}
