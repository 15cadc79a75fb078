package io.tidemark.tools.demo;

import io.tidemark.node.config.Discovery;
import io.tidemark.tools.client.Endpoint;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A demo node's ports and file locations.
 *
 * @param redisPort null if it doesn't serve the Redis protocol
 */
public record DemoNode(
    String name, int httpPort, int raftPort, @Nullable Integer redisPort, Path dataDir, Path log) {
  public static final String HOST = "127.0.0.1";

  static DemoNode of(
      int number, int httpPort, int raftPort, @Nullable Integer redisPort, Path directory) {
    String name = "n" + number;
    return new DemoNode(
        name,
        httpPort,
        raftPort,
        redisPort,
        directory.resolve(name),
        directory.resolve(name + ".log"));
  }

  String http() {
    return HOST + ":" + httpPort;
  }

  String raft() {
    return HOST + ":" + raftPort;
  }

  @Nullable String redis() {
    return redisPort == null ? null : HOST + ":" + redisPort;
  }

  Endpoint endpoint() {
    return Endpoint.parse(http());
  }

  /** Returns its settings in a cluster of the given nodes, by their names in a settings file. */
  Map<String, String> settings(List<DemoNode> cluster) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("name", name);
    settings.put("data_dir", dataDir.toString());
    settings.put("http", http());
    settings.put("raft", raft());
    String redis = redis();
    if (redis != null) {
      settings.put("redis", redis);
    }
    // A laptop that sleeps may pause a virtual machine, which looks like a jump of the clock.
    settings.put("step_limit", "60d");
    settings.put(
        "peers",
        cluster.stream()
            .map(node -> node.name() + "=" + node.raft())
            .collect(Collectors.joining(",")));
    settings.put("cluster_id_file", Discovery.NO_RECORD);
    return settings;
  }
}
