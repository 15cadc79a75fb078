package io.tidemark.tools.archive;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows the state of the archive. */
@Command(
    name = "status",
    description = "Show the archive's mode, its lag and its last base backup.",
    footer = {"", "Example:", "  tidemark archive status"})
final class ArchiveStatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() {
    return ReportOutput.print(spec, client, ReportOutput.fetch(client));
  }
}
