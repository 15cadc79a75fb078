package io.tidemark.tools.config;

import io.tidemark.node.config.ArchiveAccess;
import io.tidemark.node.config.LoadedConfig;
import io.tidemark.node.config.NodeConfig;
import io.tidemark.node.config.NodeConfigLoader;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Gives a restore the settings of a node. Invalid ones throw {@link IllegalArgumentException}. */
public final class ConfigOption {

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "A node's configuration, for the archive, master keys, name, peers and data directory. As"
              + " for the server, TIDEMARK_* variables override it, and arguments override both.")
  private String file = "";

  public boolean isGiven() {
    return !file.isEmpty();
  }

  /** Returns the flag for a printed command, after a space; empty if it was not given. */
  public String arguments() {
    return isGiven() ? " --config " + file : "";
  }

  public ArchiveAccess archive(Map<String, String> flags) {
    return NodeConfigLoader.loadArchive(file, flags, System.getenv());
  }

  /** Returns the configuration of a founder of the new cluster. */
  public NodeConfig founder(Map<String, String> flags, Map<String, String> environment) {
    NodeConfig config =
        switch (NodeConfigLoader.load(file, flags, environment)) {
          case LoadedConfig.Refused(List<String> faults) ->
              throw new IllegalArgumentException(String.join("; ", faults));
          case LoadedConfig.Valid(NodeConfig valid, _) -> valid;
        };
    if (!config.mayForm()) {
      throw new IllegalArgumentException(
          "node %s is configured to join a cluster, so its peers may be incomplete; remove 'join', and list all members of the new cluster in 'peers' on every node"
              .formatted(config.name()));
    }
    return config;
  }
}
