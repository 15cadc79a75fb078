package io.tidemark.tools.access;

import picocli.CommandLine.Command;

/** Groups the API key commands. */
@Command(
    name = "key",
    description = "Create, change, rotate and revoke API keys.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark key create --role issuer --namespace 'orders*'"},
    subcommands = {
      ApiKeyCreateCommand.class,
      ApiKeyListCommand.class,
      ApiKeyGetCommand.class,
      ApiKeyNamesCommand.class,
      ApiKeyUpdateCommand.class,
      ApiKeyRotateCommand.class,
      ApiKeyRevokeCommand.class
    })
public final class ApiKeyCommand {}
