package io.tidemark.tools.cluster;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Returns a drained node to service. */
@Command(
    name = "undrain",
    description = "Return a drained node to service: it issues IDs again and may become leader.",
    footer = {"", "Example:", "  tidemark node undrain n2"})
final class NodeUndrainCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NODE", description = "The name of a member.")
  private String node = "";

  @Override
  public Integer call() {
    return DrainStateChange.undrain(node).send(spec, client);
  }
}
