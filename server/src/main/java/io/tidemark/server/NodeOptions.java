package io.tidemark.server;

import io.tidemark.node.config.ConfigReport;
import io.tidemark.node.config.NodeConfigLoader;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line flags for a node's settings. */
public final class NodeOptions {
  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The YAML configuration file (TIDEMARK_CONFIG).")
  private String config = "";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "This node's name. It must appear in --peers, unless --advertise is given.")
  private @Nullable String name;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "The directory for this node's persistent data.")
  private @Nullable String dataDir;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "The HTTP listen address (default: 127.0.0.1:8080).")
  private @Nullable String http;

  @Option(
      names = "--redis",
      paramLabel = "HOST:PORT",
      description =
          "Also serve the Redis protocol at this address, for clients that use INCR"
              + " (default: off). See docs/guides/redis.md.")
  private @Nullable String redis;

  @Option(
      names = "--raft",
      paramLabel = "HOST:PORT",
      description = "The Raft listen address (default: this node's entry in --peers).")
  private @Nullable String raft;

  @Option(
      names = "--advertise",
      paramLabel = "HOST:PORT",
      description =
          "The Raft address by which the others reach this node. The node then need not be in"
              + " --peers; if it isn't, it waits to be added.")
  private @Nullable String advertise;

  @Option(
      names = "--peers",
      paramLabel = "NAME=HOST:PORT,...",
      description =
          "All members of a new cluster, or some members of the cluster to join. Include"
              + " this node.")
  private @Nullable String peers;

  @Option(
      names = "--join",
      paramLabel = "CLUSTER",
      description =
          "The id of the cluster to join, 'existing' for the one that the peers belong to, or"
              + " 'auto' to join theirs if they have one and form it otherwise (default: form a new"
              + " cluster). With 'auto', a node that was removed waits to be added again.")
  private @Nullable String join;

  @Option(
      names = "--cluster-id-file",
      paramLabel = "FILE",
      description =
          "If this file holds a cluster id, an empty node only joins that cluster and never forms a"
              + " new one. Keep it outside the data directory.")
  private @Nullable String clusterIdFile;

  @Option(
      names = "--root-key-file",
      paramLabel = "FILE",
      description =
          "Form a new cluster with this root key and with access control enforced. Use the"
              + " same file on all nodes; 'tidemark access draw' generates it. Ignored once the"
              + " data directory has data.")
  private @Nullable String rootKeyFile;

  @Option(
      names = "--encryption-key-file",
      paramLabel = "FILE",
      description =
          "The file with the master keys of encryption at rest; 'tidemark encryption keygen'"
              + " creates it. A new cluster is then encrypted from the start.")
  private @Nullable String encryptionKeyFile;

  @Option(
      names = "--encryption-key-command",
      paramLabel = "COMMAND",
      description = "A shell command that prints the master keys, instead of a file.")
  private @Nullable String encryptionKeyCommand;

  @Option(
      names = "--skip-entry",
      paramLabel = "TERM:INDEX",
      description =
          "Skip a log entry that fails on every node. Set it on all nodes. See"
              + " docs/operations/disk-failures.md first.")
  private @Nullable String skipEntry;

  @Option(
      names = "--move",
      paramLabel = "node|cluster",
      description =
          "Keep the data directory although --peers has a new address for this node ('node', with"
              + " 'tidemark member move') or for all nodes ('cluster'). Remove it afterwards.")
  private @Nullable String move;

  @Option(
      names = "--upgrade",
      paramLabel = "automatic|manual",
      description =
          "With 'manual', an upgrade can be rolled back until you run 'tidemark upgrade finish'"
              + " (default: automatic).")
  private @Nullable String upgrade;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "The availability zone that this node runs in (default: none).")
  private @Nullable String zone;

  @Option(
      names = "--preferred-leader-zone",
      paramLabel = "ZONE",
      description =
          "Move leadership to a healthy voter in this zone. Set it on all voters (default: none).")
  private @Nullable String preferredLeaderZone;

  @Option(
      names = "--cors-origins",
      paramLabel = "ORIGIN,...",
      description =
          "Allow browser requests from these origins, such as https://app.example.com, or"
              + " '*' for all (default: none).")
  private @Nullable String corsOrigins;

  @Option(
      names = "--console",
      paramLabel = "true|false",
      description = "Serve the web console at /console (default: true).")
  private @Nullable String console;

  @Option(
      names = "--outbound-ca-file",
      paramLabel = "FILE",
      description =
          "Also trust the CAs in this PEM file when connecting to JWKS URLs, webhooks and the trace"
              + " collector.")
  private @Nullable String outboundCaFile;

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description =
          "Serve HTTPS with this PEM certificate, optionally followed by its chain"
              + " (default: plain HTTP).")
  private @Nullable String tlsCertificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "The private key of the certificate, in PEM.")
  private @Nullable String tlsKey;

  @Option(
      names = "--peer-tls-mode",
      paramLabel = "MODE",
      description =
          "The TLS mode between nodes: off (plaintext, the default), accept, prefer, or"
              + " required (TLS only).")
  private @Nullable String peerTlsMode;

  @Option(
      names = "--peer-tls-certificate",
      paramLabel = "FILE",
      description =
          "The PEM certificate that identifies this node to its peers; 'tidemark certs"
              + " issue' creates it.")
  private @Nullable String peerTlsCertificate;

  @Option(
      names = "--peer-tls-key",
      paramLabel = "FILE",
      description = "The private key of that certificate, in PEM.")
  private @Nullable String peerTlsKey;

  @Option(
      names = "--peer-tls-authority",
      paramLabel = "FILE",
      description =
          "The PEM file with the CA that signs members' certificates. It may hold several"
              + " during a CA rotation.")
  private @Nullable String peerTlsAuthority;

  @Option(
      names = "--backup-dir",
      paramLabel = "DIR",
      description = "Save scheduled backups to this directory (default: off).")
  private @Nullable String backupDir;

  @Option(
      names = "--backup-interval",
      paramLabel = "TIME",
      description = "The time between backups, such as 30m or 6h (default: 6h).")
  private @Nullable String backupInterval;

  @Option(
      names = "--backup-retain",
      paramLabel = "N",
      description = "How many backups to keep (default: 28).")
  private @Nullable String backupRetain;

  @Option(
      names = "--backup-encrypt-to",
      paramLabel = "KEY_FILE",
      description =
          "Encrypt scheduled backups with the key or passphrase in this file (default:"
              + " unencrypted).")
  private @Nullable String backupEncryptTo;

  @Option(
      names = "--limit",
      paramLabel = "KEY=VALUE",
      description = "Set a limit, such as hold_millis_max=30000. Repeatable.")
  private Map<String, String> limits = new LinkedHashMap<>();

  /**
   * Resolves the configuration without side effects. Flags override environment variables, which
   * override the file.
   */
  public ConfigReport report(Map<String, String> environment) {
    return NodeConfigLoader.report(config, flags(), environment);
  }

  /** Returns the flags that were given, keyed by their names in the configuration file. */
  private Map<String, String> flags() {
    Map<String, String> flags = new LinkedHashMap<>();
    put(flags, "name", name);
    put(flags, "data_dir", dataDir);
    put(flags, "http", http);
    put(flags, "redis", redis);
    put(flags, "raft", raft);
    put(flags, "peers", peers);
    put(flags, "advertise", advertise);
    put(flags, "join", join);
    put(flags, "cluster_id_file", clusterIdFile);
    put(flags, "root_key_file", rootKeyFile);
    put(flags, "encryption_key_file", encryptionKeyFile);
    put(flags, "encryption_key_command", encryptionKeyCommand);
    put(flags, "skip_entry", skipEntry);
    put(flags, "move", move);
    put(flags, "upgrade", upgrade);
    put(flags, "zone", zone);
    put(flags, "preferred_leader_zone", preferredLeaderZone);
    put(flags, "outbound_ca_file", outboundCaFile);
    put(flags, "cors_origins", corsOrigins);
    put(flags, "console", console);
    put(flags, "tls.certificate", tlsCertificate);
    put(flags, "tls.key", tlsKey);
    put(flags, "peer_tls.mode", peerTlsMode);
    put(flags, "peer_tls.certificate", peerTlsCertificate);
    put(flags, "peer_tls.key", peerTlsKey);
    put(flags, "peer_tls.authority", peerTlsAuthority);
    put(flags, "backup.dir", backupDir);
    put(flags, "backup.interval", backupInterval);
    put(flags, "backup.retain", backupRetain);
    put(flags, "backup.encrypt_to", backupEncryptTo);
    limits.forEach((key, value) -> flags.put("limits." + key, value));
    return flags;
  }

  private static void put(Map<String, String> flags, String key, @Nullable String value) {
    if (value != null) {
      flags.put(key, value);
    }
  }
}
