package io.tidemark.node.config;

import static java.util.Objects.requireNonNull;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.files.PrivateFiles;
import io.tidemark.node.config.NodeConfig.StartOptions;
import io.tidemark.node.support.certificate.TlsFiles;
import io.tidemark.node.support.objectstore.ArchiveLocation;
import io.tidemark.node.support.objectstore.ArchiveLocation.Bucket;
import io.tidemark.node.support.objectstore.ArchiveLocation.Directory;
import io.tidemark.snapshot.encrypted.BackupKey;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds a configuration from settings, or reports all of their errors. */
final class NodeConfigCheck {
  private final GivenSettings given;

  NodeConfigCheck(GivenSettings given) {
    this.given = given;
  }

  LoadedConfig result(@Nullable Path configFile, Map<String, String> environment) {
    NodeName name = given.parse(Settings.NAME);
    Path dataDir = given.parse(Settings.DATA_DIR);
    HostPort http = given.parse(Settings.HTTP);
    String join = given.parse(Settings.JOIN);
    PeersCheck peersCheck = new PeersCheck(given);
    SortedMap<NodeName, HostPort> peers = peersCheck.result(!given.isSet(Settings.JOIN));
    boolean founder = name != null && peers.containsKey(name);
    boolean keepsRecord = !given.text(Settings.CLUSTER_ID_FILE).equals(Discovery.NO_RECORD);
    Path clusterIdFile = keepsRecord ? given.parse(Settings.CLUSTER_ID_FILE) : null;
    peersCheck.addSelf(name, peers);
    HostPort raft = raft(name, peers);
    NodeLimits limits = new LimitsCheck(given).limits();
    LogPosition skipEntry = given.parse(Settings.SKIP_ENTRY);
    Move move = given.parse(Settings.MOVE);
    Long stepLimit = given.parse(Settings.STEP_LIMIT);
    UpgradeMode upgrade = given.parse(Settings.UPGRADE);
    Path rootKeyFile = given.parse(Settings.ROOT_KEY_FILE);
    HostPort redis = given.parse(Settings.REDIS);
    requireNoCollision(name, http, raft, peers);
    requireNoCollision(redis, http, "http");
    requireNoCollision(redis, raft, "raft");
    BackupSchedule backup = backup();
    TlsFiles tls = tls();
    Boolean console = given.parse(Settings.CONSOLE);
    Path outboundCaFile = outboundCaFile();
    ArchiveLocation archive = archive(dataDir, outboundCaFile);
    MasterKeyConfig masterKeys = masterKeys(dataDir);
    Zones zones = new Zones(zone(Settings.ZONE), zone(Settings.PREFERRED_LEADER_ZONE));
    PeerTls peerTls = new PeerTlsCheck(given).result(name);
    SortedSet<String> corsOrigins = corsOrigins();
    ProxyList proxies = trustedProxies();
    if (!given.errors.isEmpty()) {
      return new LoadedConfig.Refused(given.errors);
    }
    RecordPlaces places = RecordPlaces.of(requireNonNull(dataDir), configFile, environment);
    Discovery discovery = new Discovery(founder, clusterIdFile, keepsRecord ? places : null);
    return new LoadedConfig.Valid(
        new NodeConfig(
            requireNonNull(name),
            dataDir,
            new ClientPorts(
                requireNonNull(http), redis, tls, corsOrigins, requireNonNull(console), proxies),
            requireNonNull(raft),
            peers,
            new StartOptions(
                join,
                discovery,
                rootKeyFile,
                Optional.ofNullable(skipEntry),
                requireNonNull(move),
                stepLimit == null ? OptionalLong.empty() : OptionalLong.of(stepLimit),
                /* temporary= */ false),
            requireNonNull(limits),
            backup,
            peerTls,
            requireNonNull(upgrade),
            outboundCaFile,
            masterKeys,
            zones,
            archive),
        given.warnings);
  }

  ArchiveAccess archiveAccess() {
    if (!given.isSet(Settings.ARCHIVE)) {
      given.errors.add("give the archive's URL, or --config with a file that sets 'archive'");
    }
    ArchiveLocation location = archive(null, outboundCaFile());
    MasterKeyConfig masterKeys = masterKeys(null);
    if (!given.errors.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", given.errors));
    }
    return new ArchiveAccess(requireNonNull(location), masterKeys);
  }

  String zone(Setting<String> setting) {
    return Objects.requireNonNullElse(given.parse(setting), "");
  }

  SortedSet<String> corsOrigins() {
    return Objects.requireNonNullElse(given.parse(Settings.CORS_ORIGINS), new TreeSet<>());
  }

  ProxyList trustedProxies() {
    return Objects.requireNonNullElse(given.parse(Settings.TRUSTED_PROXIES), ProxyList.EMPTY);
  }

  /** By default a node listens on its own address in the peer list. */
  private @Nullable HostPort raft(@Nullable NodeName name, SortedMap<NodeName, HostPort> peers) {
    if (given.isSet(Settings.RAFT)) {
      return given.parse(Settings.RAFT);
    }
    return name == null ? null : peers.get(name);
  }

  private @Nullable BackupSchedule backup() {
    Long interval = given.parse(Settings.BACKUP_INTERVAL);
    Integer retain = given.parse(Settings.BACKUP_RETAIN);
    Path encryptTo = given.usableFile(Settings.BACKUP_ENCRYPT_TO, file -> BackupKey.read(file));
    Path directory = given.parse(Settings.BACKUP_DIR);
    requireWith(Settings.BACKUP_INTERVAL, Settings.BACKUP_DIR);
    requireWith(Settings.BACKUP_RETAIN, Settings.BACKUP_DIR);
    requireWith(Settings.BACKUP_ENCRYPT_TO, Settings.BACKUP_DIR);
    return directory == null || interval == null || retain == null
        ? null
        : new BackupSchedule(directory, interval, retain, encryptTo);
  }

  private @Nullable ArchiveLocation archive(@Nullable Path dataDir, @Nullable Path caFile) {
    ArchiveLocation location = given.parse(Settings.ARCHIVE);
    URI endpoint = given.parse(Settings.ARCHIVE_ENDPOINT);
    String region = given.parse(Settings.ARCHIVE_REGION);
    requireWith(Settings.ARCHIVE_ENDPOINT, Settings.ARCHIVE);
    requireWith(Settings.ARCHIVE_REGION, Settings.ARCHIVE);
    if (location instanceof Directory(Path path)
        && dataDir != null
        && path.startsWith(dataDir.toAbsolutePath().normalize())) {
      given.error(
          Settings.ARCHIVE,
          "%s is inside the data directory, and would be lost with it; use a volume that all nodes share"
              .formatted(path));
    }
    return location instanceof Bucket bucket
        ? new Bucket(bucket.name(), bucket.prefix(), endpoint, region, caFile)
        : location;
  }

  @Nullable TlsFiles tls() {
    requireWith(Settings.TLS_CERTIFICATE, Settings.TLS_KEY);
    requireWith(Settings.TLS_KEY, Settings.TLS_CERTIFICATE);
    Path certificate = given.parse(Settings.TLS_CERTIFICATE);
    Path key = given.parse(Settings.TLS_KEY);
    if (certificate == null || key == null) {
      return null;
    }
    TlsFiles files = new TlsFiles(certificate, key);
    // Checks both files, so that all errors are reported at once.
    boolean hasChain = given.read(Settings.TLS_CERTIFICATE, files::chain) != null;
    boolean hasKey = given.read(Settings.TLS_KEY, files::privateKey) != null;
    return hasChain && hasKey && given.read(Settings.TLS_KEY, files::read) != null ? files : null;
  }

  @Nullable Path outboundCaFile() {
    // Not a method reference, for the reason given at Settings.TLS_CERTIFICATE.
    return given.usableFile(Settings.OUTBOUND_CA_FILE, file -> TlsFiles.certificates(file));
  }

  /** Neither reads the file nor runs the command: a failure of those has its own exit code. */
  private MasterKeyConfig masterKeys(@Nullable Path dataDir) {
    Setting<Path> file = Settings.ENCRYPTION_KEY_FILE;
    String command = given.parse(Settings.ENCRYPTION_KEY_COMMAND);
    if (!given.isSet(file)) {
      return new MasterKeyConfig(null, command);
    }
    if (command != null) {
      given.error(
          file,
          "is set, and so is %s (from %s); give only one of them"
              .formatted(
                  Settings.ENCRYPTION_KEY_COMMAND, given.origin(Settings.ENCRYPTION_KEY_COMMAND)));
    }
    if (MasterKeyConfig.looksLikeKey(given.text(file))) {
      given.error(
          file,
          "looks like the key itself; save the key in a file, and give the name of that file");
      return MasterKeyConfig.NONE;
    }
    Path path = given.parse(file);
    MasterKeyConfig source = new MasterKeyConfig(path, null);
    if (dataDir != null && source.isInside(dataDir)) {
      given.error(
          file,
          "%s is inside the data directory, so every copy of the data would include its key; move it elsewhere"
              .formatted(path));
    } else if (path != null && PrivateFiles.isOpenToOthers(path)) {
      given.warn(file, "other users have access to the file; run: chmod o= " + path);
    }
    return source;
  }

  private void requireWith(Setting<?> setting, Setting<?> needed) {
    if (given.isSet(setting) && !given.isSet(needed)) {
      given.error(setting, "is set, but %s is not; give both or neither".formatted(needed));
    }
  }

  /** Checks that the HTTP address does not collide with a Raft address. */
  private void requireNoCollision(
      @Nullable NodeName name,
      @Nullable HostPort http,
      @Nullable HostPort raft,
      SortedMap<NodeName, HostPort> peers) {
    if (http == null) {
      return;
    }
    if (raft != null && http.port() == raft.port() && overlap(http, raft)) {
      given.error(
          Settings.HTTP, "%s collides with raft %s; give each its own port".formatted(http, raft));
    }
    peers.forEach((peer, address) -> {
      if (!peer.equals(name) && address.equals(http)) {
        given.error(
            Settings.HTTP,
            "%s is the Raft address of peer %s; give HTTP a port of its own".formatted(http, peer));
      }
    });
  }

  void requireNoCollision(@Nullable HostPort redis, @Nullable HostPort other, String what) {
    if (redis != null && other != null && redis.port() == other.port() && overlap(redis, other)) {
      given.error(
          Settings.REDIS,
          "%s collides with %s %s; give each its own port".formatted(redis, what, other));
    }
  }

  private static boolean overlap(HostPort one, HostPort other) {
    return one.host().equals(other.host()) || one.isWildcard() || other.isWildcard();
  }
}
