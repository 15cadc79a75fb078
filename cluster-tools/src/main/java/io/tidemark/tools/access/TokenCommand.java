package io.tidemark.tools.access;

import picocli.CommandLine.Command;

/** Groups the token commands. */
@Command(
    name = "token",
    description = "Create short-lived tokens and trust external token issuers.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark token create --expires-in 10m"},
    subcommands = {
      TokenCreateCommand.class,
      TokenTrustCommand.class,
      TokenIssuersCommand.class,
      TokenDistrustCommand.class
    })
public final class TokenCommand {}
