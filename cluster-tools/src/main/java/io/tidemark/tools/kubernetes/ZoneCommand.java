package io.tidemark.tools.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code tidemark kubernetes zone}. */
@Command(
    name = "zone",
    description = "Write a configuration file with the zone of a Kubernetes node.",
    footer = {"", "Example:", "  tidemark kubernetes zone worker-1 /run/zone/node.yaml"})
final class ZoneCommand extends PodCommand {
  @Parameters(index = "0", paramLabel = "NODE", description = "The Kubernetes node.")
  private String node = "";

  @Parameters(index = "1", paramLabel = "FILE", description = "The file to write.")
  private Path file = Path.of("");

  @Override
  void run() throws IOException, InterruptedException {
    String settings = settings(ApiServer.ofPod(System.getenv()), node);
    Files.writeString(file, settings);
    print(settings);
  }

  /** Returns YAML with the node's zone, or without settings if the node has none. */
  static String settings(ApiServer api, String node) throws IOException, InterruptedException {
    JsonNode zone =
        api.get("nodes", node)
            .orElseThrow(() -> new IOException("Kubernetes has no node " + node))
            .at("/metadata/labels")
            .path("topology.kubernetes.io/zone");
    return zone.asString().isEmpty() ? "{}\n" : "zone: %s\n".formatted(zone);
  }
}
