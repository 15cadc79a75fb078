package io.tidemark.node.config;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.files.PrivateFiles;
import io.tidemark.snapshot.encrypted.BackupKey;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Builds a configuration from settings, or reports all of their errors. */
final class NodeConfigCheck {
  static final String HTTP_DEFAULT = "127.0.0.1:8080";

  private static final String CLUSTER_ID_EXAMPLE = "0198c1d2-8d7b-4e2a-9c3f-0123456789ab";
  private static final Pattern POSITION = Pattern.compile("(\\d{1,18}):(\\d{1,18})");

  private final Map<String, Setting> settings;
  final ConfigErrors errors;
  private final Set<String> misspelt;
  private final List<String> warnings = new ArrayList<>();

  /**
   * @param errors the errors found so far
   * @param misspelt settings that were already reported as misspelt, and so are not reported as
   *     missing
   */
  NodeConfigCheck(Map<String, Setting> settings, List<String> errors, Set<String> misspelt) {
    this.settings = settings;
    this.misspelt = Set.copyOf(misspelt);
    this.errors = new ConfigErrors(settings, new ArrayList<>(errors));
  }

  LoadedConfig result() {
    NodeName name = parsed(ConfigKey.NAME, NodeName::new, "--name n1");
    Path dataDir =
        parsed(ConfigKey.DATA_DIR, NodeConfigCheck::path, "--data-dir /var/lib/tidemark");
    HostPort http = http();
    String join =
        settings.containsKey(ConfigKey.JOIN.path())
            ? parsed(ConfigKey.JOIN, NodeConfigCheck::clusterId, CLUSTER_ID_EXAMPLE)
            : null;
    PeersCheck peersCheck = new PeersCheck(settings, misspelt, errors, warnings);
    SortedMap<NodeName, HostPort> peers = peersCheck.result();
    Discovery discovery = new Discovery(name != null && peers.containsKey(name), clusterIdFile());
    peersCheck.addSelf(name, peers);
    HostPort raft = raft(name, peers);
    NodeLimits limits = new LimitsCheck(settings, errors).limits();
    LogPosition skipEntry =
        settings.containsKey(ConfigKey.SKIP_ENTRY.path())
            ? parsed(ConfigKey.SKIP_ENTRY, NodeConfigCheck::position, "--skip-entry 7:123456")
            : null;
    Move move =
        settings.containsKey(ConfigKey.MOVE.path())
            ? parsed(ConfigKey.MOVE, Move::parse, "--move node")
            : Move.NONE;
    UpgradeMode upgrade =
        settings.containsKey(ConfigKey.UPGRADE.path())
            ? parsed(ConfigKey.UPGRADE, UpgradeMode::parse, "--upgrade manual")
            : UpgradeMode.AUTOMATIC;
    Path rootKeyFile =
        settings.containsKey(ConfigKey.ROOT_KEY_FILE.path())
            ? parsed(ConfigKey.ROOT_KEY_FILE, NodeConfigCheck::path, "--root-key-file root.key")
            : null;
    HostPort redis =
        settings.containsKey(ConfigKey.REDIS.path())
            ? parsed(ConfigKey.REDIS, HostPort::parse, "127.0.0.1:6379")
            : null;
    requireNoCollision(name, http, raft, peers);
    requireNoCollision(redis, http, "http");
    requireNoCollision(redis, raft, "raft");
    BackupSchedule backup = backup();
    TlsFiles tls = tls();
    boolean console = console();
    Path outboundCaFile = outboundCaFile();
    MasterKeyConfig masterKeys = masterKeys(dataDir);
    Zones zones = new Zones(zone(ConfigKey.ZONE), zone(ConfigKey.PREFERRED_LEADER_ZONE));
    PeerTls peerTls =
        new PeerTlsCheck(
                settings,
                NodeConfigCheck::path,
                errors::add,
                (key, what) ->
                    warnings.add("%s (from %s): %s".formatted(key, errors.origin(key), what)))
            .result(name);
    SortedSet<String> corsOrigins =
        settings.containsKey(ConfigKey.CORS_ORIGINS.path())
            ? parsed(ConfigKey.CORS_ORIGINS, WebOrigins::parse, "https://app.example.com")
            : new TreeSet<>();
    if (errors.isEmpty()
        && name != null
        && dataDir != null
        && http != null
        && raft != null
        && limits != null
        && move != null
        && upgrade != null
        && corsOrigins != null) {
      return new LoadedConfig.Valid(
          new NodeConfig(
              name,
              dataDir,
              http,
              raft,
              peers,
              join,
              limits,
              backup,
              tls,
              peerTls,
              corsOrigins,
              console,
              Optional.ofNullable(skipEntry),
              move,
              upgrade,
              rootKeyFile,
              redis,
              outboundCaFile,
              masterKeys,
              zones,
              discovery),
          warnings);
    }
    return new LoadedConfig.Refused(errors.texts());
  }

  static Path path(String text) {
    try {
      return Path.of(text).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      String why =
          text.chars().allMatch(letter -> letter < 128)
              ? "'%s' is not a path"
              : "'%s' has characters that file names can't have in this locale; set LC_ALL=C.UTF-8";
      throw new IllegalArgumentException(why.formatted(text), e);
    }
  }

  private static String clusterId(String text) {
    if (text.equals(NodeConfig.JOIN_EXISTING)
        || text.equals(NodeConfig.JOIN_AUTO)
        || Discovery.isClusterId(text)) {
      return text;
    }
    throw new IllegalArgumentException(
        "'%s' is neither '%s', '%s' nor a cluster id, which 'tidemark cluster status -o json' prints"
            .formatted(text, NodeConfig.JOIN_AUTO, NodeConfig.JOIN_EXISTING));
  }

  /** Returns whether the web console is served. */
  boolean console() {
    return !Boolean.FALSE.equals(orDefault(ConfigKey.CONSOLE, NodeConfigCheck::bool, true));
  }

  private static boolean bool(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new IllegalArgumentException("'%s' is neither true nor false".formatted(text));
    };
  }

  private @Nullable Path clusterIdFile() {
    return settings.containsKey(ConfigKey.CLUSTER_ID_FILE.path())
        ? parsed(ConfigKey.CLUSTER_ID_FILE, NodeConfigCheck::path, "/etc/tidemark/cluster-id")
        : null;
  }

  private static LogPosition position(String text) {
    Matcher matcher = POSITION.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("'%s' is not TERM:INDEX of an entry".formatted(text));
    }
    return new LogPosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)));
  }

  String zone(ConfigKey key) {
    return settings.containsKey(key.path())
        ? Objects.requireNonNullElse(parsed(key, Zones::parseName, "eu-west-1a"), "")
        : "";
  }

  @Nullable HostPort http() {
    Setting setting = settings.get(ConfigKey.HTTP.path());
    return setting == null
        ? HostPort.parse(HTTP_DEFAULT)
        : parsed(ConfigKey.HTTP, HostPort::parse, HTTP_DEFAULT);
  }

  /** By default a node listens on its own address in the peer list. */
  private @Nullable HostPort raft(@Nullable NodeName name, SortedMap<NodeName, HostPort> peers) {
    if (settings.containsKey(ConfigKey.RAFT.path())) {
      return parsed(ConfigKey.RAFT, HostPort::parse, "127.0.0.1:7400");
    }
    return name == null ? null : peers.get(name);
  }

  private @Nullable BackupSchedule backup() {
    Long interval =
        orDefault(
            ConfigKey.BACKUP_INTERVAL,
            BackupSchedule::interval,
            BackupSchedule.interval(BackupSchedule.INTERVAL_DEFAULT));
    Integer retain =
        orDefault(ConfigKey.BACKUP_RETAIN, BackupSchedule::retain, BackupSchedule.RETAIN_DEFAULT);
    Path encryptTo = backupKey();
    Path directory = null;
    if (settings.containsKey(ConfigKey.BACKUP_DIR.path())) {
      directory = parsed(ConfigKey.BACKUP_DIR, NodeConfigCheck::path, "/backups");
    } else {
      for (ConfigKey key :
          List.of(
              ConfigKey.BACKUP_INTERVAL, ConfigKey.BACKUP_RETAIN, ConfigKey.BACKUP_ENCRYPT_TO)) {
        if (settings.containsKey(key.path())) {
          errors.add(
              key, "is set, but %s is not; give both or neither".formatted(ConfigKey.BACKUP_DIR));
        }
      }
    }
    return directory == null || interval == null || retain == null
        ? null
        : new BackupSchedule(directory, interval, retain, encryptTo);
  }

  /** Returns the file with the backup encryption key; null if it is not set or invalid. */
  private @Nullable Path backupKey() {
    if (!settings.containsKey(ConfigKey.BACKUP_ENCRYPT_TO.path())) {
      return null;
    }
    Path file = parsed(ConfigKey.BACKUP_ENCRYPT_TO, NodeConfigCheck::path, "/etc/backup.key");
    return file != null && isUsable(ConfigKey.BACKUP_ENCRYPT_TO, () -> BackupKey.read(file))
        ? file
        : null;
  }

  @Nullable TlsFiles tls() {
    boolean certified = settings.containsKey(ConfigKey.TLS_CERTIFICATE.path());
    if (certified != settings.containsKey(ConfigKey.TLS_KEY.path())) {
      ConfigKey given = certified ? ConfigKey.TLS_CERTIFICATE : ConfigKey.TLS_KEY;
      ConfigKey missing = certified ? ConfigKey.TLS_KEY : ConfigKey.TLS_CERTIFICATE;
      errors.add(given, "is set, but %s is not; give both or neither".formatted(missing));
      return null;
    }
    if (!certified) {
      return null;
    }
    Path certificate = parsed(ConfigKey.TLS_CERTIFICATE, NodeConfigCheck::path, "/etc/node.crt");
    Path key = parsed(ConfigKey.TLS_KEY, NodeConfigCheck::path, "/etc/node.key");
    if (certificate == null || key == null) {
      return null;
    }
    TlsFiles files = new TlsFiles(certificate, key);
    // Checks both files, so that all errors are reported at once.
    boolean hasChain = isUsable(ConfigKey.TLS_CERTIFICATE, files::chain);
    boolean hasKey = isUsable(ConfigKey.TLS_KEY, files::privateKey);
    return hasChain && hasKey && isUsable(ConfigKey.TLS_KEY, files::read) ? files : null;
  }

  @Nullable Path outboundCaFile() {
    Path file =
        settings.containsKey(ConfigKey.OUTBOUND_CA_FILE.path())
            ? parsed(ConfigKey.OUTBOUND_CA_FILE, NodeConfigCheck::path, "/etc/ca.crt")
            : null;
    return file != null && isUsable(ConfigKey.OUTBOUND_CA_FILE, () -> TlsFiles.certificates(file))
        ? file
        : null;
  }

  /** Neither reads the file nor runs the command: a failure of those has its own exit code. */
  private MasterKeyConfig masterKeys(@Nullable Path dataDir) {
    ConfigKey key = ConfigKey.ENCRYPTION_KEY_FILE;
    Setting file = settings.get(key.path());
    Setting command = settings.get(ConfigKey.ENCRYPTION_KEY_COMMAND.path());
    if (file == null) {
      return new MasterKeyConfig(null, command == null ? null : command.value());
    }
    if (command != null) {
      errors.add(
          key,
          "is set, and so is %s (from %s); give only one of them"
              .formatted(ConfigKey.ENCRYPTION_KEY_COMMAND, command.origin()));
    }
    if (MasterKeyConfig.looksLikeKey(file.value())) {
      errors.add(
          key, "looks like the key itself; save the key in a file, and give the name of that file");
      return MasterKeyConfig.NONE;
    }
    Path path = parsed(key, NodeConfigCheck::path, "/etc/tidemark/master.key");
    MasterKeyConfig source = new MasterKeyConfig(path, null);
    if (dataDir != null && source.isInside(dataDir)) {
      errors.add(
          key,
          "%s is inside the data directory, so every copy of the data would include its key; move it elsewhere"
              .formatted(path));
    } else if (path != null && PrivateFiles.isOpenToOthers(path)) {
      warnings.add(
          "%s (from %s): other users have access to the file; run: chmod o= %s"
              .formatted(key, file.origin(), path));
    }
    return source;
  }

  private boolean isUsable(ConfigKey key, Supplier<?> reading) {
    try {
      var _ = reading.get();
      return true;
    } catch (IllegalArgumentException e) {
      errors.add(key, String.valueOf(e.getMessage()));
      return false;
    }
  }

  private <T> @Nullable T orDefault(ConfigKey key, Function<String, T> parse, T defaultValue) {
    return settings.containsKey(key.path())
        ? parsed(key, parse, String.valueOf(defaultValue))
        : defaultValue;
  }

  <T> @Nullable T parsed(ConfigKey key, Function<String, T> parse, String example) {
    Setting setting = settings.get(key.path());
    if (setting == null && misspelt.contains(key.path())) {
      return null;
    }
    if (setting == null) {
      errors.add(
          "%s is not set; give %s, %s or '%s:' in the file, for example %s"
              .formatted(key, key.flag(), key.variable(), key, example));
      return null;
    }
    try {
      return parse.apply(setting.value());
    } catch (IllegalArgumentException e) {
      errors.add(
          key,
          "%s; for example %s"
              .formatted(e.getMessage(), ValueSuggestions.of(key, setting.value(), example)));
      return null;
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
      errors.add(
          ConfigKey.HTTP, "%s collides with raft %s; give each its own port".formatted(http, raft));
    }
    peers.forEach(
        (peer, address) -> {
          if (!peer.equals(name) && address.equals(http)) {
            errors.add(
                ConfigKey.HTTP,
                "%s is the Raft address of peer %s; give HTTP a port of its own"
                    .formatted(http, peer));
          }
        });
  }

  void requireNoCollision(@Nullable HostPort redis, @Nullable HostPort other, String what) {
    if (redis != null && other != null && redis.port() == other.port() && overlap(redis, other)) {
      errors.add(
          ConfigKey.REDIS,
          "%s collides with %s %s; give each its own port".formatted(redis, what, other));
    }
  }

  private static boolean overlap(HostPort one, HostPort other) {
    return one.host().equals(other.host()) || one.isWildcard() || other.isWildcard();
  }
}
