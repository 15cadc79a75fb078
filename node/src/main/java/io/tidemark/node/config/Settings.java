package io.tidemark.node.config;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.node.support.objectstore.ArchiveLocation.Bucket;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The table of all settings. Flags, help, variables, file keys, reports and the reference page are
 * derived from it. Rules that span several settings are in {@link NodeConfigCheck}.
 */
public final class Settings {
  private static final Map<String, Setting<?>> BY_PATH = new LinkedHashMap<>();
  private static final Map<Limit, Setting<Long>> BY_LIMIT = new EnumMap<>(Limit.class);

  static final Setting<NodeName> NAME =
      define("name", "NAME", NodeName::new)
          .required()
          .example("--name n1")
          .help("This node's name. It must appear in --peers, unless --advertise is given.")
          .alsoForIssuers(
              "This issuer's name. It need not be unique, but must not be a voter's"
                  + " (default: the host name).")
          .reportedAs(NodeConfig::name);

  static final Setting<Path> DATA_DIR =
      define("data_dir", "DIR", PathText::parseSetting)
          .required()
          .example("--data-dir /var/lib/tidemark")
          .help("The directory for this node's persistent data.")
          .reportedAs(NodeConfig::dataDir);

  static final Setting<HostPort> HTTP =
      define("http", "HOST:PORT", HostPort::parse)
          .byDefault("127.0.0.1:8080")
          .example("127.0.0.1:8080")
          .help("The HTTP listen address (default: 127.0.0.1:8080).")
          .alsoForIssuers()
          .reportedAs(config -> config.ports().http());

  static final Setting<HostPort> REDIS =
      define("redis", "HOST:PORT", HostPort::parse)
          .example("127.0.0.1:6379")
          .help(
              "Also serve the Redis protocol at this address, for clients that use INCR"
                  + " (default: off). See docs/guides/redis.md.")
          .alsoForIssuers("Also serve the Redis protocol at this address (default: off).")
          .reportedAs(config -> config.ports().redis());

  static final Setting<HostPort> RAFT =
      define("raft", "HOST:PORT", HostPort::parse)
          .whenUnset("this node's entry in `peers`")
          .example("127.0.0.1:7400")
          .help("The Raft listen address (default: this node's entry in --peers).")
          .reportedAs(NodeConfig::raft);

  static final Setting<HostPort> ADVERTISE =
      define("advertise", "HOST:PORT", HostPort::parse)
          .whenUnset("this node's entry in `peers`")
          .example("10.0.0.4:7400")
          .help(
              "The Raft address by which the others reach this node. The node then need not"
                  + " be in --peers; if it isn't, it waits to be added.")
          .alsoForIssuers(
              "HOST[:PORT]",
              "The HTTP address that the cluster lists for this issuer (default: that of --http).")
          .reportedAs(config -> config.peers().get(config.name()));

  static final Setting<String> PEERS =
      define("peers", "NAME=HOST:PORT,...", text -> text)
          .required()
          .example("--peers n1=10.0.0.1:7400,n2=10.0.0.2:7400,n3=10.0.0.3:7400")
          .help(
              "All members of a new cluster, or some members of the cluster to join. Include"
                  + " this node.")
          .alsoForIssuers(
              "The Raft addresses of some voters. The issuer learns the others from them.")
          .reportedAs(SettingText::formatPeers);

  static final Setting<String> JOIN =
      define("join", "CLUSTER", SettingText::parseJoin)
          .whenUnset("none: form a new cluster")
          .example("0198c1d2-8d7b-4e2a-9c3f-0123456789ab")
          .help(
              "The id of the cluster to join, 'existing' for the one that the peers belong"
                  + " to, or 'auto' to join theirs if they have one and form it otherwise (default:"
                  + " form a new cluster). With 'auto', a node that was removed waits to be added"
                  + " again.")
          .reportedAs(config -> config.start().join());

  static final Setting<Path> CLUSTER_ID_FILE =
      define("cluster_id_file", "FILE", PathText::parseSetting)
          .whenUnset("a record in the state directory")
          .example("/etc/tidemark/cluster-id")
          .help(
              "The file, off the data disk, in which the node records its cluster's id. An empty"
                  + " node then only joins that cluster. 'none' keeps no record, for throwaway"
                  + " clusters (default: a record in the state directory, such as"
                  + " ~/.local/state/tidemark).")
          .reportedAs(config -> config.start().discovery().clusterIdFile());

  static final Setting<Path> ROOT_KEY_FILE =
      define("root_key_file", "FILE", PathText::parseSetting)
          .whenUnset("none: access is open")
          .example("--root-key-file root.key")
          .help(
              "Enforce access control in a new or restored cluster, with this root key. Use the"
                  + " same file on all nodes; 'tidemark access draw' generates it.")
          .reportedAs(config -> config.start().rootKeyFile());

  static final Setting<Path> ENCRYPTION_KEY_FILE =
      define("encryption_key_file", "FILE", PathText::parseSetting)
          .example("/etc/tidemark/master.key")
          .help(
              "The file with the master keys of encryption at rest; 'tidemark encryption"
                  + " keygen' creates it. A new cluster is then encrypted from the start.")
          .reportedAs(config -> config.masterKeys().file());

  static final Setting<String> ENCRYPTION_KEY_COMMAND =
      define("encryption_key_command", "COMMAND", text -> text)
          .help("A shell command that prints the master keys, instead of a file.")
          .reportedAs(config -> config.masterKeys().command());

  static final Setting<LogPosition> SKIP_ENTRY =
      define("skip_entry", "TERM:INDEX", SettingText::parsePosition)
          .example("--skip-entry 7:123456")
          .help(
              "Skip a log entry that fails on every node. Set it on all nodes. See"
                  + " docs/operations/disk-failures.md first.")
          .reportedAs(
              config -> config.start().skipEntry().map(SettingText::formatPosition).orElse(""));

  static final Setting<Move> MOVE =
      define("move", "node|cluster", Move::parse)
          .byDefault("none")
          .example("--move node")
          .help(
              "Keep the data directory although --peers has a new address for this node"
                  + " ('node', with 'tidemark member move') or for all nodes ('cluster'). Remove it"
                  + " afterwards.")
          .reportedAs(config -> config.start().move());

  static final Setting<UpgradeMode> UPGRADE =
      define("upgrade", "automatic|manual", UpgradeMode::parse)
          .byDefault("automatic")
          .example("--upgrade manual")
          .help(
              "With 'manual', an upgrade can be rolled back until you run 'tidemark upgrade"
                  + " finish' (default: automatic).")
          .reportedAs(NodeConfig::upgrade);

  static final Setting<Long> STEP_LIMIT =
      define("step_limit", "TIME", SettingText::parseStepLimit)
          .example("60d")
          .help(
              "Run 'tidemark cluster time set' with this limit at startup, unless the cluster has"
                  + " one. For machines that get paused (default: none).")
          .reportedAs(config ->
              config.start().stepLimitMillis().stream()
                  .mapToObj(millis -> millis / 1_000 + "s")
                  .findFirst()
                  .orElse(null));

  static final Setting<String> ZONE =
      define("zone", "ZONE", Zones::parseName)
          .example("eu-west-1a")
          .help("The availability zone that this node runs in (default: none).")
          .alsoForIssuers("The availability zone that this issuer runs in (default: none).")
          .reportedAs(config -> config.zones().own());

  static final Setting<String> PREFERRED_LEADER_ZONE =
      define("preferred_leader_zone", "ZONE", Zones::parseName)
          .example("eu-west-1a")
          .help(
              "Move leadership to a healthy voter in this zone. Set it on all voters"
                  + " (default: none).")
          .reportedAs(config -> config.zones().preferredLeader());

  static final Setting<SortedSet<String>> CORS_ORIGINS =
      define("cors_origins", "ORIGIN,...", WebOrigins::parse)
          .example("https://app.example.com")
          .help(
              "Allow browser requests from these origins, such as https://app.example.com,"
                  + " or '*' for all (default: none).")
          .alsoForIssuers(
              "Allow browser requests from these origins, or '*' for all (default: none).")
          .reportedAs(config -> String.join(",", config.ports().corsOrigins()));

  static final Setting<ProxyList> TRUSTED_PROXIES =
      define("trusted_proxies", "PROXY,...", ProxyList::parse)
          .example("10.0.0.5,10.0.9.0/28")
          .help(
              "Take the client's address from X-Forwarded-For if a request comes from these"
                  + " addresses, networks or hosts (default: none).")
          .alsoForIssuers()
          .reportedAs(config -> config.ports().trustedProxies().toString());

  static final Setting<Boolean> CONSOLE =
      define("console", "true|false", SettingText::parseBoolean)
          .byDefault("true")
          .example("true")
          .help("Serve the web console at /console (default: true).")
          .alsoForIssuers()
          .reportedAs(config -> config.ports().console());

  // A method reference to TlsFiles would link that class at every start, and the JVM would spend
  // half a second on verifying Bouncy Castle's signed jar.
  static final Setting<Path> TLS_CERTIFICATE =
      define("tls.certificate", "FILE", PathText::parseSetting)
          .whenUnset("none: clear text")
          .example("/etc/node.crt")
          .help(
              "Serve HTTPS with this PEM certificate, optionally followed by its chain"
                  + " (default: plain HTTP).")
          .alsoForIssuers()
          .reportedAs(config -> config.ports().tls(), files -> files.certificate());

  static final Setting<Path> TLS_KEY =
      define("tls.key", "FILE", PathText::parseSetting)
          .example("/etc/node.key")
          .help("The private key of the certificate, in PEM.")
          .alsoForIssuers()
          .reportedAs(config -> config.ports().tls(), files -> files.key());

  static final Setting<Path> OUTBOUND_CA_FILE =
      define("outbound_ca_file", "FILE", PathText::parseSetting)
          .example("/etc/ca.crt")
          .help(
              "Also trust the CAs in this PEM file when connecting to JWKS URLs, webhooks,"
                  + " the archive and the trace collector.")
          .alsoForIssuers(
              "Also trust the CAs in this PEM file when connecting to the trace collector.")
          .reportedAs(NodeConfig::outboundCaFile);

  static final Setting<PeerTlsMode> PEER_TLS_MODE =
      define("peer_tls.mode", "MODE", PeerTlsMode::parse)
          .byDefault("off")
          .help(
              "The TLS mode between nodes: off (plaintext, the default), accept, prefer, or"
                  + " required (TLS only).")
          .alsoForIssuers(
              "The TLS mode towards the voters: off (the default), accept, prefer or required.")
          .reportedAs(config -> config.peerTls().mode());

  static final Setting<Path> PEER_TLS_CERTIFICATE =
      define("peer_tls.certificate", "FILE", PathText::parseSetting)
          .help(
              "The PEM certificate that identifies this node to its peers; 'tidemark certs"
                  + " issue' creates it.")
          .alsoForIssuers(
              "The issuers' PEM certificate; 'tidemark certs issue --issuer' creates it.")
          .reportedAs(config -> config.peerTls().own(), files -> files.certificate());

  static final Setting<Path> PEER_TLS_KEY =
      define("peer_tls.key", "FILE", PathText::parseSetting)
          .help("The private key of that certificate, in PEM.")
          .alsoForIssuers()
          .reportedAs(config -> config.peerTls().own(), files -> files.key());

  static final Setting<Path> PEER_TLS_AUTHORITY =
      define("peer_tls.authority", "FILE", PathText::parseSetting)
          .help(
              "The PEM file with the CA that signs members' certificates. It may hold"
                  + " several during a CA rotation.")
          .alsoForIssuers("The PEM file with the CA that signs members' certificates.")
          .reportedAs(config -> config.peerTls().authority());

  static final Setting<Path> BACKUP_DIR =
      define("backup.dir", "DIR", PathText::parseSetting)
          .whenUnset("off")
          .example("/backups")
          .help("Save scheduled backups to this directory (default: off).")
          .reportedAs(NodeConfig::backup, BackupSchedule::directory);

  static final Setting<Long> BACKUP_INTERVAL =
      define("backup.interval", "TIME", BackupSchedule::interval)
          .byDefault("6h")
          .example("6h")
          .help("The time between backups, such as 30m or 6h (default: 6h).")
          .reportedAs(NodeConfig::backup, backup -> backup.intervalMillis() / 1_000 + "s");

  static final Setting<Integer> BACKUP_RETAIN =
      define("backup.retain", "N", BackupSchedule::retain)
          .byDefault("28")
          .example("28")
          .help("How many backups to keep (default: 28).")
          .reportedAs(NodeConfig::backup, BackupSchedule::retain);

  static final Setting<Path> BACKUP_ENCRYPT_TO =
      define("backup.encrypt_to", "KEY_FILE", PathText::parseSetting)
          .whenUnset("none: the master key, if any")
          .example("/etc/backup.key")
          .help(
              "Encrypt scheduled backups with the key or passphrase in this file (default:"
                  + " unencrypted).")
          .reportedAs(NodeConfig::backup, BackupSchedule::encryptTo);

  static final Setting<ArchiveLocation> ARCHIVE =
      define("archive", "URL", ArchiveLocation::parse)
          .example("s3://backups/tidemark")
          .help(
              "Where the archive is: s3://BUCKET/PREFIX or file:///DIRECTORY. Set it on all"
                  + " voters, then run 'tidemark archive enable' (default: none).")
          .reportedAs(NodeConfig::archive);

  static final Setting<URI> ARCHIVE_ENDPOINT =
      define("archive_endpoint", "URL", Bucket::parseEndpoint)
          .whenUnset("`AWS_ENDPOINT_URL_S3`, `AWS_ENDPOINT_URL`, or AWS")
          .example("https://minio.example.com:9000")
          .help("The URL of an S3-compatible server (default: AWS_ENDPOINT_URL, or AWS).")
          .reportedAs(
              config -> config.archive() instanceof Bucket bucket ? bucket.endpoint() : null);

  static final Setting<String> ARCHIVE_REGION =
      define("archive_region", "REGION", Bucket::parseRegion)
          .whenUnset("`AWS_REGION`, `AWS_DEFAULT_REGION`, or the AWS profile's")
          .example("eu-west-1")
          .help("The region of the archive's bucket (default: AWS_REGION).")
          .reportedAs(config -> config.archive() instanceof Bucket bucket ? bucket.region() : null);

  static {
    for (Limit limit : Limit.values()) {
      BY_LIMIT.put(
          limit,
          define(Setting.LIMITS + "." + limit.key(), "N", limit::parse)
              .byDefault(Long.toString(limit.defaultValue()))
              .alsoForIssuers()
              .reportedAs(config -> config.limits().get(limit)));
    }
  }

  private Settings() {}

  /** Returns every setting, in the order of the documentation. */
  public static List<Setting<?>> all() {
    return List.copyOf(BY_PATH.values());
  }

  /** Returns the setting with this path in the file; null if there is none. */
  static @Nullable Setting<?> find(String path) {
    return BY_PATH.get(path);
  }

  static Setting<Long> of(Limit limit) {
    return Objects.requireNonNull(BY_LIMIT.get(limit));
  }

  /** Returns the sections of the file, such as {@code backup}. */
  static Set<String> sections() {
    return BY_PATH.keySet().stream()
        .filter(path -> path.contains("."))
        .map(path -> path.substring(0, path.indexOf('.')))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static <T> Setting<T> define(String path, String label, Function<String, T> parser) {
    Setting<T> setting = new Setting<>(path, label, parser);
    BY_PATH.put(path, setting);
    return setting;
  }
}
