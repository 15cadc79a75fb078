package io.tidemark.node.config;

import io.tidemark.core.value.NodeName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds an issuer's configuration from settings, or reports all of their errors. */
final class IssuerConfigCheck {

  private static final int NAME_LENGTH_MAX = 63;

  /** An issuer's settings, other than the limits. */
  private static final Set<ConfigKey> OWN =
      Set.of(
          ConfigKey.NAME,
          ConfigKey.HTTP,
          ConfigKey.ADVERTISE,
          ConfigKey.REDIS,
          ConfigKey.PEERS,
          ConfigKey.ZONE,
          ConfigKey.CORS_ORIGINS,
          ConfigKey.CONSOLE,
          ConfigKey.TLS_CERTIFICATE,
          ConfigKey.TLS_KEY,
          ConfigKey.OUTBOUND_CA_FILE,
          ConfigKey.PEER_TLS_MODE,
          ConfigKey.PEER_TLS_CERTIFICATE,
          ConfigKey.PEER_TLS_KEY,
          ConfigKey.PEER_TLS_AUTHORITY);

  /** The container image sets the variables of these for voters. */
  private static final Set<ConfigKey> OF_IMAGE = Set.of(ConfigKey.DATA_DIR, ConfigKey.RAFT);

  private final Map<String, Setting> settings;
  private final Set<String> misspelt;
  private final NodeConfigCheck shared;
  private final ConfigErrors errors;
  private final List<String> warnings = new ArrayList<>();

  /** The parameters are those of {@link NodeConfigCheck}. */
  IssuerConfigCheck(Map<String, Setting> settings, List<String> errors, Set<String> misspelt) {
    this.settings = settings;
    this.misspelt = misspelt;
    this.shared = new NodeConfigCheck(settings, errors, misspelt);
    this.errors = shared.errors;
  }

  LoadedIssuerConfig result() {
    ConfigKey.ALL.stream().filter(key -> !isOwn(key)).forEach(this::rejectForVoters);
    NodeName name =
        isSet(ConfigKey.NAME)
            ? shared.parsed(ConfigKey.NAME, NodeName::new, "--name issuer-1")
            : nameOf(hostName());
    HostPort http = shared.http();
    HostPort advertised = http == null ? null : advertised(http);
    // Any number of voters will do, so the warning about an even number doesn't apply.
    SortedMap<NodeName, HostPort> peers =
        new PeersCheck(settings, misspelt, errors, new ArrayList<>()).result();
    if (name != null && peers.containsKey(name)) {
      errors.add(
          ConfigKey.NAME,
          "'%s' is the name of a voter; give this issuer another with --name".formatted(name));
    }
    HostPort redis =
        isSet(ConfigKey.REDIS)
            ? shared.parsed(ConfigKey.REDIS, HostPort::parse, "127.0.0.1:6379")
            : null;
    shared.requireNoCollision(redis, http, "http");
    String zone = shared.zone(ConfigKey.ZONE);
    NodeLimits limits = new LimitsCheck(settings, errors).limits();
    PeerTls peerTls =
        new PeerTlsCheck(settings, NodeConfigCheck::path, errors::add, this::warn)
            .resultForIssuer();
    TlsFiles tls = shared.tls();
    boolean console = shared.console();
    Path outboundCaFile = shared.outboundCaFile();
    SortedSet<String> origins =
        isSet(ConfigKey.CORS_ORIGINS)
            ? shared.parsed(ConfigKey.CORS_ORIGINS, WebOrigins::parse, "https://app.example.com")
            : new TreeSet<>();
    if (!errors.isEmpty()
        || name == null
        || http == null
        || advertised == null
        || limits == null
        || origins == null) {
      return new LoadedIssuerConfig(null, errors.texts(), Map.of());
    }
    IssuerConfig config =
        new IssuerConfig(
            name,
            http,
            advertised,
            peers,
            zone,
            limits,
            peerTls,
            tls,
            origins,
            console,
            redis,
            outboundCaFile);
    return new LoadedIssuerConfig(config, warnings, values(config));
  }

  private static boolean isOwn(ConfigKey key) {
    return OWN.contains(key) || key.path().startsWith(ConfigKey.LIMITS + ".");
  }

  private boolean isSet(ConfigKey key) {
    return settings.containsKey(key.path());
  }

  private void warn(ConfigKey key, String what) {
    warnings.add("%s (from %s): %s".formatted(key, errors.origin(key), what));
  }

  /** Variables are tolerated, because voters and issuers often share an environment. */
  private void rejectForVoters(ConfigKey key) {
    if (!isSet(key)) {
      return;
    }
    if (!errors.origin(key).equals(key.variable())) {
      errors.add(
          key,
          "is a setting of 'tidemark server'; an issuer has no disk and no vote, so leave it out");
    } else if (!OF_IMAGE.contains(key)) {
      warn(key, "is ignored, because an issuer has no disk and no vote");
    }
  }

  private @Nullable HostPort advertised(HostPort http) {
    if (isSet(ConfigKey.ADVERTISE)) {
      return shared.parsed(
          ConfigKey.ADVERTISE, text -> address(text, http.port()), "10.0.0.7:8080");
    }
    if (!http.isWildcard()) {
      return http;
    }
    try {
      return new HostPort(InetAddress.getLocalHost().getHostAddress(), http.port());
    } catch (UnknownHostException e) {
      return new HostPort(hostName(), http.port());
    }
  }

  /** Parses {@code HOST[:PORT]}. An IPv6 address without a port needs no brackets. */
  private static HostPort address(String text, int defaultPort) {
    HostPort address;
    if (text.endsWith("]")) {
      address = HostPort.parse(text + ":" + defaultPort);
    } else if (text.startsWith("[") || text.chars().filter(c -> c == ':').count() == 1) {
      address = HostPort.parse(text);
    } else {
      address = new HostPort(text, defaultPort);
    }
    if (address.isWildcard()) {
      throw new IllegalArgumentException("%s can't be reached by others".formatted(address));
    }
    return address;
  }

  private static String hostName() {
    try {
      // Unlike InetAddress, this works even if the name doesn't resolve.
      Path kernel = Path.of("/proc/sys/kernel/hostname");
      return Files.isReadable(kernel)
          ? Files.readString(kernel).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "localhost";
    }
  }

  /** Turns a host name into a valid node name. */
  static NodeName nameOf(String host) {
    String name = host.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    name = name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)).replaceAll("^-|-$", "");
    return new NodeName(NodeName.isValid(name) ? name : "issuer");
  }

  private Map<String, String> values(IssuerConfig config) {
    Map<String, String> values = new LinkedHashMap<>();
    for (ConfigKey key : ConfigKey.ALL) {
      Setting given = settings.get(key.path());
      if (OWN.contains(key)) {
        values.put(key.path(), EffectiveSetting.shown(key, given == null ? "" : given.value()));
      } else if (isOwn(key)) {
        values.put(key.path(), String.valueOf(Limit.named(key).of(config.limits())));
      }
    }
    values.put(ConfigKey.NAME.path(), config.name().value());
    values.put(ConfigKey.HTTP.path(), config.http().toString());
    values.put(ConfigKey.ADVERTISE.path(), config.advertisedHttp().toString());
    values.put(ConfigKey.CONSOLE.path(), String.valueOf(config.console()));
    values.put(ConfigKey.PEER_TLS_MODE.path(), config.peerTls().mode().toString());
    return values;
  }
}
