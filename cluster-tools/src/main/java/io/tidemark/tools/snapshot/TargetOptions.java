package io.tidemark.tools.snapshot;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.tools.config.ConfigOption;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that describe the node to restore. */
final class TargetOptions {

  @Mixin private ConfigOption file;

  @Option(names = "--data-dir", paramLabel = "DIR", description = "The data directory to create.")
  private @Nullable String dataDir;

  @Option(names = "--name", paramLabel = "NAME", description = "This node's name.")
  private @Nullable String name;

  @Option(
      names = "--peers",
      paramLabel = "NAME=HOST:PORT,...",
      description = "All members of the new cluster, this one included.")
  private @Nullable String peers;

  /** Returns the node's settings, or throws an {@link IllegalArgumentException}. */
  NodeConfig load() {
    Map<String, String> flags = new HashMap<>();
    if (dataDir != null) {
      flags.put("data_dir", dataDir);
    }
    if (name != null) {
      flags.put("name", name);
    }
    if (peers != null) {
      flags.put("peers", peers);
    }
    // A command that spells out its node takes nothing from another node's variables.
    boolean complete = !file.isGiven() && dataDir != null && name != null && peers != null;
    return file.founder(flags, complete ? Map.of() : System.getenv());
  }

  /** Returns the same options for another node, after a space. */
  String argumentsFor(NodeName other, NodeConfig config) {
    String members =
        config.peers().entrySet().stream()
            .map(peer -> peer.getKey() + "=" + peer.getValue())
            .collect(Collectors.joining(","));
    return file.arguments()
        + (dataDir == null ? "" : " --data-dir DIR")
        + (name == null ? "" : " --name " + other)
        + (peers == null ? "" : " --peers " + members);
  }
}
