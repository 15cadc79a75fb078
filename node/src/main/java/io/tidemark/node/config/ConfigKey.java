package io.tidemark.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The name of a setting, with its spelling as a flag and as an environment variable.
 *
 * @param path its path in the file: {@code data_dir}, {@code limits.hold_millis_max}
 */
record ConfigKey(String path) {
  static final String LIMITS = "limits";
  static final String VARIABLE_PREFIX = "TIDEMARK_";

  private static final List<String> SECRETS =
      List.of("secret", "password", "token", "_key", "_key_command");

  static final ConfigKey NAME = new ConfigKey("name");
  static final ConfigKey DATA_DIR = new ConfigKey("data_dir");
  static final ConfigKey HTTP = new ConfigKey("http");
  static final ConfigKey REDIS = new ConfigKey("redis");
  static final ConfigKey RAFT = new ConfigKey("raft");
  static final ConfigKey ADVERTISE = new ConfigKey("advertise");
  static final ConfigKey PEERS = new ConfigKey("peers");
  static final ConfigKey CORS_ORIGINS = new ConfigKey("cors_origins");
  static final ConfigKey CONSOLE = new ConfigKey("console");
  static final ConfigKey ZONE = new ConfigKey("zone");
  static final ConfigKey PREFERRED_LEADER_ZONE = new ConfigKey("preferred_leader_zone");
  static final ConfigKey JOIN = new ConfigKey("join");
  static final ConfigKey CLUSTER_ID_FILE = new ConfigKey("cluster_id_file");
  static final String TLS = "tls";
  static final ConfigKey TLS_CERTIFICATE = new ConfigKey(TLS + ".certificate");
  static final ConfigKey TLS_KEY = new ConfigKey(TLS + ".key");
  static final String PEER_TLS = "peer_tls";
  static final ConfigKey PEER_TLS_MODE = new ConfigKey(PEER_TLS + ".mode");
  static final ConfigKey PEER_TLS_CERTIFICATE = new ConfigKey(PEER_TLS + ".certificate");
  static final ConfigKey PEER_TLS_KEY = new ConfigKey(PEER_TLS + ".key");
  static final ConfigKey PEER_TLS_AUTHORITY = new ConfigKey(PEER_TLS + ".authority");
  static final String BACKUP = "backup";
  static final ConfigKey BACKUP_DIR = new ConfigKey(BACKUP + ".dir");
  static final ConfigKey BACKUP_INTERVAL = new ConfigKey(BACKUP + ".interval");
  static final ConfigKey BACKUP_RETAIN = new ConfigKey(BACKUP + ".retain");
  static final ConfigKey BACKUP_ENCRYPT_TO = new ConfigKey(BACKUP + ".encrypt_to");
  static final ConfigKey ROOT_KEY_FILE = new ConfigKey("root_key_file");
  static final ConfigKey ENCRYPTION_KEY_FILE = new ConfigKey("encryption_key_file");
  static final ConfigKey ENCRYPTION_KEY_COMMAND = new ConfigKey("encryption_key_command");
  static final ConfigKey OUTBOUND_CA_FILE = new ConfigKey("outbound_ca_file");
  static final ConfigKey UPGRADE = new ConfigKey("upgrade");
  static final ConfigKey MOVE = new ConfigKey("move");
  static final ConfigKey SKIP_ENTRY = new ConfigKey("skip_entry");

  /** Every setting, in the order of the documentation. */
  static final List<ConfigKey> ALL = all();

  static ConfigKey of(Limit limit) {
    return new ConfigKey(LIMITS + "." + limit.key());
  }

  /** Returns the environment variable: {@code TIDEMARK_DATA_DIR}. */
  String variable() {
    return VARIABLE_PREFIX + path.replace('.', '_').toUpperCase(Locale.ROOT);
  }

  /** Returns the flag: {@code --data-dir}, {@code --limit hold_millis_max}. */
  String flag() {
    return path.startsWith(LIMITS + ".")
        ? "--limit " + path.substring(LIMITS.length() + 1)
        : "--" + path.replace('_', '-').replace('.', '-');
  }

  /** Returns whether the value must be hidden, judging by the suffix of the name. */
  boolean isSecret() {
    return SECRETS.stream().anyMatch(path::endsWith);
  }

  private static List<ConfigKey> all() {
    List<ConfigKey> keys =
        new ArrayList<>(
            List.of(
                NAME,
                DATA_DIR,
                HTTP,
                REDIS,
                RAFT,
                ADVERTISE,
                PEERS,
                JOIN,
                CLUSTER_ID_FILE,
                ROOT_KEY_FILE,
                ENCRYPTION_KEY_FILE,
                ENCRYPTION_KEY_COMMAND,
                SKIP_ENTRY,
                MOVE,
                UPGRADE,
                ZONE,
                PREFERRED_LEADER_ZONE,
                CORS_ORIGINS,
                CONSOLE,
                TLS_CERTIFICATE,
                TLS_KEY,
                OUTBOUND_CA_FILE,
                PEER_TLS_MODE,
                PEER_TLS_CERTIFICATE,
                PEER_TLS_KEY,
                PEER_TLS_AUTHORITY,
                BACKUP_DIR,
                BACKUP_INTERVAL,
                BACKUP_RETAIN,
                BACKUP_ENCRYPT_TO));
    for (Limit limit : Limit.values()) {
      keys.add(of(limit));
    }
    return List.copyOf(keys);
  }

  @Override
  public String toString() {
    return path;
  }
}
