package io.tidemark.tools.cluster;

import picocli.CommandLine.Command;

/** Groups the membership commands. */
@Command(
    name = "member",
    description = "List, add, remove and replace cluster members.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark member list"},
    subcommands = {
      MemberListCommand.class,
      MemberAddCommand.class,
      MemberPromoteCommand.class,
      MemberRemoveCommand.class,
      MemberReplaceCommand.class,
      MemberRejoinCommand.class,
      MemberMoveCommand.class
    })
public final class MemberCommand {}
