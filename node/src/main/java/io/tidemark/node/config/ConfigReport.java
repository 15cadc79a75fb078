package io.tidemark.node.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * All settings of a node, and the result of validating them.
 *
 * @param settings every setting, in the order of the documentation
 * @param loaded the resulting configuration, or its errors
 */
public record ConfigReport(List<EffectiveSetting> settings, LoadedConfig loaded) {

  public ConfigReport {
    settings = List.copyOf(settings);
  }

  static ConfigReport of(Map<String, Setting> given, LoadedConfig loaded) {
    List<EffectiveSetting> settings = new ArrayList<>();
    for (ConfigKey key : ConfigKey.ALL) {
      Setting setting = given.get(key.path());
      settings.add(
          setting == null
              ? EffectiveSetting.ofDefault(key, defaultOf(key, loaded))
              : EffectiveSetting.of(key, setting));
    }
    return new ConfigReport(settings, loaded);
  }

  /** Returns the effective values by their names in the file, with secrets hidden. */
  public static Map<String, String> values(NodeConfig config) {
    Map<String, String> values = new LinkedHashMap<>();
    for (ConfigKey key : ConfigKey.ALL) {
      values.put(key.path(), EffectiveSetting.shown(key, valueOf(key, config)));
    }
    return values;
  }

  private static String valueOf(ConfigKey key, NodeConfig config) {
    if (key.equals(ConfigKey.NAME)) {
      return config.name().value();
    }
    if (key.equals(ConfigKey.DATA_DIR)) {
      return config.dataDir().toString();
    }
    if (key.equals(ConfigKey.HTTP)) {
      return config.http().toString();
    }
    if (key.equals(ConfigKey.REDIS)) {
      return Objects.toString(config.redis(), "");
    }
    if (key.equals(ConfigKey.RAFT)) {
      return config.raft().toString();
    }
    if (key.equals(ConfigKey.PEERS)) {
      return config.peers().entrySet().stream()
          .filter(peer -> config.discovery().founder() || !peer.getKey().equals(config.name()))
          .map(peer -> peer.getKey() + "=" + peer.getValue())
          .collect(Collectors.joining(","));
    }
    if (key.equals(ConfigKey.ADVERTISE)) {
      return String.valueOf(config.peers().get(config.name()));
    }
    if (key.equals(ConfigKey.CLUSTER_ID_FILE)) {
      return Objects.toString(config.discovery().clusterIdFile(), "");
    }
    if (key.equals(ConfigKey.SKIP_ENTRY)) {
      return config
          .skipEntry()
          .map(position -> "%d:%d".formatted(position.term(), position.index()))
          .orElse("");
    }
    if (key.equals(ConfigKey.UPGRADE)) {
      return config.upgrade().toString();
    }
    if (key.equals(ConfigKey.ZONE)) {
      return config.zones().own();
    }
    if (key.equals(ConfigKey.PREFERRED_LEADER_ZONE)) {
      return config.zones().preferredLeader();
    }
    if (key.equals(ConfigKey.MOVE)) {
      return config.move().toString();
    }
    if (key.equals(ConfigKey.JOIN)) {
      return Objects.requireNonNullElse(config.join(), "");
    }
    if (key.equals(ConfigKey.ROOT_KEY_FILE)) {
      return Objects.toString(config.rootKeyFile(), "");
    }
    if (key.equals(ConfigKey.ENCRYPTION_KEY_FILE)) {
      return Objects.toString(config.masterKeys().file(), "");
    }
    if (key.equals(ConfigKey.ENCRYPTION_KEY_COMMAND)) {
      return Objects.toString(config.masterKeys().command(), "");
    }
    if (key.equals(ConfigKey.OUTBOUND_CA_FILE)) {
      return Objects.toString(config.outboundCaFile(), "");
    }
    if (key.equals(ConfigKey.CORS_ORIGINS)) {
      return String.join(",", config.corsOrigins());
    }
    if (key.equals(ConfigKey.CONSOLE)) {
      return String.valueOf(config.console());
    }
    TlsFiles tls = config.tls();
    if (key.equals(ConfigKey.TLS_CERTIFICATE)) {
      return tls == null ? "" : tls.certificate().toString();
    }
    if (key.equals(ConfigKey.TLS_KEY)) {
      return tls == null ? "" : tls.key().toString();
    }
    if (key.path().startsWith(ConfigKey.PEER_TLS + ".")) {
      return valueOf(key, config.peerTls());
    }
    BackupSchedule backup = config.backup();
    if (key.equals(ConfigKey.BACKUP_DIR)) {
      return backup == null ? "" : backup.directory().toString();
    }
    if (key.equals(ConfigKey.BACKUP_INTERVAL)) {
      return backup == null
          ? BackupSchedule.INTERVAL_DEFAULT
          : backup.intervalMillis() / 1_000 + "s";
    }
    if (key.equals(ConfigKey.BACKUP_RETAIN)) {
      return String.valueOf(backup == null ? BackupSchedule.RETAIN_DEFAULT : backup.retain());
    }
    if (key.equals(ConfigKey.BACKUP_ENCRYPT_TO)) {
      return backup == null ? "" : Objects.toString(backup.encryptTo(), "");
    }
    return String.valueOf(Limit.named(key).of(config.limits()));
  }

  private static String valueOf(ConfigKey key, PeerTls tls) {
    if (key.equals(ConfigKey.PEER_TLS_MODE)) {
      return tls.mode().toString();
    }
    if (key.equals(ConfigKey.PEER_TLS_AUTHORITY)) {
      return Objects.toString(tls.authority(), "");
    }
    TlsFiles own = tls.own();
    if (own == null) {
      return "";
    }
    return (key.equals(ConfigKey.PEER_TLS_KEY) ? own.key() : own.certificate()).toString();
  }

  /** Returns the default; empty if there is none, or it depends on an invalid configuration. */
  private static String defaultOf(ConfigKey key, LoadedConfig loaded) {
    return switch (loaded) {
      case LoadedConfig.Valid(NodeConfig config, _) -> valueOf(key, config);
      case LoadedConfig.Refused _ -> {
        if (key.equals(ConfigKey.HTTP)) {
          yield NodeConfigCheck.HTTP_DEFAULT;
        }
        if (key.equals(ConfigKey.PEER_TLS_MODE)) {
          yield PeerTlsMode.OFF.toString();
        }
        yield key.path().startsWith(ConfigKey.LIMITS + ".")
            ? String.valueOf(Limit.named(key).defaultValue())
            : "";
      }
    };
  }
}
