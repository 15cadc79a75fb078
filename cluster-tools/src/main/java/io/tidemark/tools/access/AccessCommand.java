package io.tidemark.tools.access;

import picocli.CommandLine.Command;

/** Groups the access control commands. */
@Command(
    name = "access",
    description = "Turn access control on or off, and inspect it.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  tidemark access report  # count the clients that still lack a key",
      "  tidemark access enable  # from now on, a key is needed"
    },
    subcommands = {
      AccessEnableCommand.class,
      AccessReportCommand.class,
      AccessOffCommand.class,
      AccessStatusCommand.class,
      AccessCheckCommand.class,
      AccessResetCommand.class,
      AccessGenerateKeyCommand.class,
      AccessShowKeyCommand.class
    })
public final class AccessCommand {}
