package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.NodeConfig.StartOptions;
import io.tidemark.node.random.Records;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Creates configurations, and changes single settings. */
public final class NodeConfigs {

  private NodeConfigs() {}

  /** Returns a configuration whose other settings have their defaults. */
  public static NodeConfig of(
      NodeName name,
      Path dataDir,
      HostPort http,
      HostPort raft,
      SortedMap<NodeName, HostPort> peers,
      @Nullable String join) {
    return new NodeConfig(
        name,
        dataDir,
        ClientPorts.of(http),
        raft,
        peers,
        new StartOptions(
            join,
            Discovery.FOUNDER,
            null,
            Optional.empty(),
            Move.NONE,
            OptionalLong.empty(),
            false),
        NodeLimits.DEFAULT,
        null,
        PeerTls.OFF,
        UpgradeMode.AUTOMATIC,
        null,
        MasterKeyConfig.NONE,
        Zones.NONE,
        null);
  }

  /** Returns a copy in which a component, or one of its {@link StartOptions}, has another value. */
  public static NodeConfig with(NodeConfig config, String component, Object value) {
    if (has(StartOptions.class, component)) {
      return Records.with(NodeConfig.class, config, "start." + component, value);
    }
    if (!has(NodeConfig.class, component)) {
      throw new IllegalArgumentException("can't set " + component);
    }
    return Records.with(NodeConfig.class, config, component, value);
  }

  private static boolean has(Class<? extends Record> type, String component) {
    return Arrays.stream(type.getRecordComponents())
        .anyMatch(each -> each.getName().equals(component));
  }
}
