package io.tidemark.tools.compensation;

import io.tidemark.tools.client.UrlEncoding;
import picocli.CommandLine.Command;

/** Groups the commands for webhook destinations. */
@Command(
    name = "destination",
    description = "Manage the URLs that compensation webhooks may call.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark destination put payments https://pay.example.com/undo"},
    subcommands = {
      DestinationPutCommand.class,
      DestinationListCommand.class,
      DestinationRotateCommand.class,
      DestinationDeleteCommand.class
    })
public final class DestinationCommand {

  static final String ALL = "/v1/destinations";

  static String path(String name) {
    return ALL + "/" + UrlEncoding.pathSegment(name);
  }
}
