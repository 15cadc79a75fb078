package io.tidemark.tools.compensation;

import io.tidemark.tools.client.UrlEncoding;
import picocli.CommandLine.Command;

/** Groups the compensation commands. */
@Command(
    name = "saga",
    description = "Manage compensations, which undo the steps of aborted transactions.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "Examples:",
      "  tidemark saga list --state dead",
      "  tidemark saga retry cp_5f0c9ae1b2d3c4f5a6978812_1"
    },
    subcommands = {
      CompensationAddCommand.class,
      CompensationListCommand.class,
      CompensationShowCommand.class,
      CompensationRetryCommand.class,
      CompensationDismissCommand.class
    })
public final class CompensationCommand {

  static final String ALL = "/v1/compensations";

  /** Returns a compensation's path. The id is escaped here and validated by the server. */
  static String path(String id) {
    return ALL + "/" + UrlEncoding.pathSegment(id);
  }
}
