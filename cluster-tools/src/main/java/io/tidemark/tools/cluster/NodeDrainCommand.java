package io.tidemark.tools.cluster;

import io.tidemark.tools.client.ClientOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Drains a node. */
@Command(
    name = "drain",
    description = {
      "Take a node out of service. It finishes pending requests, burns its unused IDs,"
          + " transfers leadership, and rejects new requests. It remains a member and keeps"
          + " its vote.",
      "Run 'tidemark node undrain' or restart the node to return it to service. Exits"
          + " with code 6 if no other voter is serving."
    },
    footer = {
      "",
      "Examples:",
      "  tidemark node drain n2",
      "  tidemark node drain n2 --endpoints http://10.0.0.1:8080"
    })
final class NodeDrainCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private ClientOptions client;

  @Parameters(paramLabel = "NODE", description = "The name of a member.")
  private String node = "";

  @Option(
      names = {"-y", "--yes"},
      description = "Drain even if no other voter is serving, which stops all issuing.")
  private boolean yes;

  @Override
  public Integer call() {
    return DrainStateChange.drain(node, yes).send(spec, client);
  }
}
