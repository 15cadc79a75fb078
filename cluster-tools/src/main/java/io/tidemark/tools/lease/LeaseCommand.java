package io.tidemark.tools.lease;

import io.tidemark.tools.client.UrlEncoding;
import picocli.CommandLine.Command;

/** Groups the lease commands. */
@Command(
    name = "lease",
    description = "Acquire and release leases and worker numbers.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {"", "Example:", "  tidemark lease acquire nightly-report --holder host-7"},
    subcommands = {
      LeaseAcquireCommand.class,
      LeaseReleaseCommand.class,
      LeaseShowCommand.class,
      LeaseWorkerCommand.class
    })
public final class LeaseCommand {

  /** Returns a lease's path. The name is escaped here and validated by the server. */
  static String path(String name) {
    return "/v1/leases/" + UrlEncoding.pathSegment(name);
  }
}
