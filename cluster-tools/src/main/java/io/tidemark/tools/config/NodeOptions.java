package io.tidemark.tools.config;

import io.tidemark.node.config.ConfigReport;
import io.tidemark.node.config.NodeConfigLoader;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings of a node as flags. */
public final class NodeOptions {
  @Option(names = "--config", paramLabel = "FILE", description = "YAML file (TIDEMARK_CONFIG).")
  private String config = "";

  @Option(names = "--name", paramLabel = "NAME", description = "This node; one of the peers.")
  private @Nullable String name;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "Where everything durable of this node lives.")
  private @Nullable String dataDir;

  @Option(
      names = "--http",
      paramLabel = "HOST:PORT",
      description = "Where HTTP is served (default: 127.0.0.1:8080).")
  private @Nullable String http;

  @Option(
      names = "--redis",
      paramLabel = "HOST:PORT",
      description =
          "Also serve programs that get numbers by INCR from Redis, there (default: don't). See"
              + " docs/guides/redis.md.")
  private @Nullable String redis;

  @Option(
      names = "--raft",
      paramLabel = "HOST:PORT",
      description = "Where this node listens for its peers (default: its entry in --peers).")
  private @Nullable String raft;

  @Option(
      names = "--peers",
      paramLabel = "NAME=HOST:PORT,...",
      description = "All members of a new cluster, or some of the one to join; this one included.")
  private @Nullable String peers;

  @Option(
      names = "--join",
      paramLabel = "CLUSTER",
      description =
          "The id of a cluster to join, or 'existing' for the one that the peers belong to"
              + " (default: form a new one). Without meaning once the directory has data.")
  private @Nullable String join;

  @Option(
      names = "--root-key-file",
      paramLabel = "FILE",
      description =
          "Begin a new cluster with this root key, so that it answers only those who show a key;"
              + " the same for all its nodes. 'tidemark access draw' writes the file. Without"
              + " meaning once the directory has data.")
  private @Nullable String rootKeyFile;

  @Option(
      names = "--skip-entry",
      paramLabel = "TERM:INDEX",
      description =
          "Skip an entry of the log that fails on every node; to be given on all of them. See"
              + " docs/operations/operations.md first.")
  private @Nullable String skipEntry;

  @Option(
      names = "--move",
      paramLabel = "node|cluster",
      description =
          "Keep the data directory although --peers has a new address for this node ('node', with"
              + " 'tidemark member move') or for all nodes ('cluster'). Remove it afterwards.")
  private @Nullable String move;

  @Option(
      names = "--cors-origins",
      paramLabel = "ORIGIN,...",
      description =
          "Let web pages of these origins call this node from a browser, such as"
              + " https://app.example.com; '*' for all (default: none).")
  private @Nullable String corsOrigins;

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
          "Serve HTTPS with this certificate, a PEM file that those who vouch for it may follow in"
              + " (default: serve in clear text).")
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
          "How nodes talk to one another: off (clear text, the default), accept, prefer, or"
              + " required (TLS only).")
  private @Nullable String peerTlsMode;

  @Option(
      names = "--peer-tls-certificate",
      paramLabel = "FILE",
      description = "What peers know this node by, in PEM; 'tidemark certs issue' makes it.")
  private @Nullable String peerTlsCertificate;

  @Option(
      names = "--peer-tls-key",
      paramLabel = "FILE",
      description = "The private key of that certificate, in PEM.")
  private @Nullable String peerTlsKey;

  @Option(
      names = "--peer-tls-authority",
      paramLabel = "FILE",
      description = "Who vouches for the members, in PEM; several while one replaces another.")
  private @Nullable String peerTlsAuthority;

  @Option(
      names = "--backup-dir",
      paramLabel = "DIR",
      description = "Save backups there, by itself (default: don't).")
  private @Nullable String backupDir;

  @Option(
      names = "--backup-interval",
      paramLabel = "TIME",
      description = "From one backup to the next, such as 30m or 6h (default: 6h).")
  private @Nullable String backupInterval;

  @Option(
      names = "--backup-retain",
      paramLabel = "N",
      description = "How many backups stay (default: 28).")
  private @Nullable String backupRetain;

  @Option(
      names = "--backup-encrypt-to",
      paramLabel = "KEY_FILE",
      description = "Encrypt these backups to the key or passphrase in this file (default: don't).")
  private @Nullable String backupEncryptTo;

  @Option(
      names = "--limit",
      paramLabel = "KEY=VALUE",
      description = "A bound, such as hold_millis_max=30000; may be repeated.")
  private Map<String, String> limits = new LinkedHashMap<>();

  /** These flags over variables over the file; changes nothing. */
  public ConfigReport report(Map<String, String> environment) {
    return NodeConfigLoader.report(config, flags(), environment);
  }

  /** What was given on the command line, by its name in the file. */
  private Map<String, String> flags() {
    Map<String, String> flags = new LinkedHashMap<>();
    put(flags, "name", name);
    put(flags, "data_dir", dataDir);
    put(flags, "http", http);
    put(flags, "redis", redis);
    put(flags, "raft", raft);
    put(flags, "peers", peers);
    put(flags, "join", join);
    put(flags, "root_key_file", rootKeyFile);
    put(flags, "skip_entry", skipEntry);
    put(flags, "move", move);
    put(flags, "outbound_ca_file", outboundCaFile);
    put(flags, "cors_origins", corsOrigins);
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
