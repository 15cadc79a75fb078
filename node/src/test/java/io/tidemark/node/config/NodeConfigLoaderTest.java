package io.tidemark.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeConfigLoaderTest {
  private static final String PEERS = "n1=h1:7400,n2=h2:7400,n3=h3:7400";
  private static final Map<String, String> FLAGS =
      Map.of("name", "n1", "data_dir", "/var/lib/tidemark", "peers", PEERS);

  @TempDir Path directory;

  @Test
  void secretSettingsAreNeverShown() {
    for (String secret : List.of("auth.token", "tls.key_password", "cluster_secret", "api_key")) {
      Setting<?> key = new Setting<>(secret, "TEXT", text -> text);
      assertEquals("(hidden)", EffectiveSetting.of(key, "s", "--x").value(), secret);
      assertEquals(
          "", EffectiveSetting.ofDefault(key, "").value(), "an unset secret is not masked");
    }
    for (Setting<?> key : Settings.all()) {
      assertEquals(
          key.equals(Settings.ENCRYPTION_KEY_COMMAND) ? "(hidden)" : "v",
          EffectiveSetting.of(key, "v", "--x").value());
    }
  }

  @Test
  void threeFlagsAreEnough() {
    NodeConfig config = valid("", FLAGS, Map.of()).config();

    assertEquals(new NodeName("n1"), config.name());
    assertEquals(Path.of("/var/lib/tidemark"), config.dataDir());
    assertEquals(HostPort.parse("127.0.0.1:8080"), config.ports().http());
    assertEquals(HostPort.parse("h1:7400"), config.raft(), "where the peers look for it");
    assertEquals(HostPort.parse("h3:7400"), config.peers().get(new NodeName("n3")));
    assertEquals(NodeLimits.DEFAULT, config.limits());
  }

  @Test
  void theConsoleIsOnUnlessItIsTurnedOff() throws IOException {
    assertTrue(valid("", FLAGS, Map.of()).config().ports().console());
    assertFalse(valid("", FLAGS, Map.of("TIDEMARK_CONSOLE", "false")).config().ports().console());
    assertFalse(valid(file("console: false"), FLAGS, Map.of()).config().ports().console());
    String error = refused("", FLAGS, Map.of("TIDEMARK_CONSOLE", "maybe")).getFirst();
    assertTrue(error.contains("'maybe' is neither true nor false"), error);
  }

  @Test
  void corsOriginsAreReadFromEverySourceAndNormalizedAsBrowsersDo() throws IOException {
    List<String> both = List.of("http://localhost:3000", "https://app.example.com");
    String text = "https://App.Example.com:443, http://localhost:3000";
    Map<String, String> flags = new HashMap<>(FLAGS);
    flags.put("cors_origins", text);

    assertEquals(List.of(), List.copyOf(valid("", FLAGS, Map.of()).config().ports().corsOrigins()));
    assertEquals(both, List.copyOf(valid("", flags, Map.of()).config().ports().corsOrigins()));
    assertEquals(
        both,
        List.copyOf(
            valid("", FLAGS, Map.of("TIDEMARK_CORS_ORIGINS", text))
                .config()
                .ports()
                .corsOrigins()));
    for (String value : List.of(text, "[" + text + "]", "\n  - " + text.replace(", ", "\n  - "))) {
      assertEquals(
          both,
          List.copyOf(
              valid(file("cors_origins: " + value), FLAGS, Map.of())
                  .config()
                  .ports()
                  .corsOrigins()));
    }
  }

  @Test
  void anInvalidOriginIsRejectedWithAnExample() {
    for (String wrong :
        List.of(
            "app.example.com",
            "https://app.example.com/",
            "https://*.example.com",
            "null",
            "a,,b")) {
      Map<String, String> variables = Map.of("TIDEMARK_CORS_ORIGINS", wrong);
      String fault = refused("", FLAGS, variables).getFirst();
      assertTrue(fault.contains("is not an origin"), fault);
      assertTrue(fault.endsWith("for example https://app.example.com"), fault);
    }
    String mixed =
        refused("", FLAGS, Map.of("TIDEMARK_CORS_ORIGINS", "*,https://app.example.com")).getFirst();
    assertTrue(mixed.contains("can't be combined"), mixed);
  }

  @Test
  void trustedProxiesAreReadFromEverySource() throws IOException {
    String text = "10.0.0.5, 10.0.9.0/28, proxy.example.";
    Map<String, String> flags = new HashMap<>(FLAGS);
    flags.put("trusted_proxies", text);
    for (var loaded :
        List.of(
            valid("", flags, Map.of()),
            valid("", FLAGS, Map.of("TIDEMARK_TRUSTED_PROXIES", text)),
            valid(file("trusted_proxies: [" + text + "]"), FLAGS, Map.of()))) {
      assertEquals(text.replace(" ", ""), loaded.config().ports().trustedProxies().toString());
    }
    assertEquals(
        ProxyList.EMPTY,
        valid(file("trusted_proxies: []"), FLAGS, Map.of()).config().ports().trustedProxies());
  }

  @Test
  void aTrustedProxyIsNeitherMalformedNorEveryone() {
    for (String wrong :
        List.of("10.0.0.256", "proxy:80", "*", "10.0.0.5/8", "10.0.0.5:80", "0.0.0.0/0", "::/0")) {
      String fault = refused("", FLAGS, Map.of("TIDEMARK_TRUSTED_PROXIES", wrong)).getFirst();
      assertTrue(fault.contains("'" + wrong + "'"), fault);
    }
  }

  @Test
  void flagsOverrideVariablesWhichOverrideTheFile() throws IOException {
    String file =
        file(
            """
            name: n1
            data_dir: /from/file
            http: 127.0.0.1:1
            raft: 127.0.0.1:2
            peers: %s
            limits:
              hold_millis_max: 11000
              demand_millis: 5000
            """
                .formatted(PEERS));

    NodeConfig config =
        valid(
                file,
                Map.of("http", "127.0.0.1:3", "limits.hold_millis_max", "33000"),
                Map.of(
                    "TIDEMARK_HTTP", "127.0.0.1:4",
                    "TIDEMARK_RAFT", "127.0.0.1:5",
                    "TIDEMARK_LIMITS_HOLD_MILLIS_MAX", "22000"))
            .config();

    assertEquals(3, config.ports().http().port(), "a flag wins");
    assertEquals(33_000, config.limits().get(Limit.HOLD_MILLIS_MAX), "a flag wins");
    assertEquals(5, config.raft().port(), "a variable wins over the file");
    assertEquals(Path.of("/from/file"), config.dataDir());
    assertEquals(5_000, config.limits().get(Limit.DEMAND_MILLIS));
  }

  @Test
  void theFileMayBeNamedByAVariable() throws IOException {
    String file = file("name: n1\ndata_dir: /d\npeers: " + PEERS + "\n");

    assertEquals(
        Path.of("/d"), valid("", Map.of(), Map.of("TIDEMARK_CONFIG", file)).config().dataDir());
  }

  @Test
  void peersMayBeAMapOrAListInTheFile() throws IOException {
    NodeConfig flat = valid("", FLAGS, Map.of()).config();
    String map =
        file("name: n1\ndata_dir: /d\npeers:\n  n1: h1:7400\n  n2: h2:7400\n  n3: h3:7400\n");
    assertEquals(flat.peers(), valid(map, Map.of(), Map.of()).config().peers());

    String list = file("name: n1\ndata_dir: /d\npeers: [n1=h1:7400, n2=h2:7400, n3=h3:7400]\n");
    assertEquals(flat.peers(), valid(list, Map.of(), Map.of()).config().peers());
  }

  @Test
  void allErrorsAreReportedTogetherWithKeySourceValueAndRemedy() throws IOException {
    String file =
        file(
            """
            name: N1
            raft: nowhere
            limits:
              waiters_max: many
            """);

    List<String> faults =
        refused(
            file,
            Map.of("http", "127.0.0.1:99999", "peers", "n1=h1:7400,n2"),
            Map.of("TIDEMARK_LIMITS_HOLD_MILLIS_MAX", "7"));

    assertReported(faults, "name", file + ":1", "'N1'", "a-z");
    assertReported(faults, "data_dir is not set", "--data-dir", "TIDEMARK_DATA_DIR", "example");
    assertReported(faults, "raft", file + ":2", "'nowhere'", "HOST:PORT");
    assertReported(faults, "http", "--http", "99999", "65535");
    assertReported(faults, "peers", "--peers", "'n2'", "NAME=HOST:PORT");
    assertReported(faults, "limits.waiters_max", file + ":4", "'many'", "the default is 20000");
    assertReported(
        faults, "limits.hold_millis_max", "TIDEMARK_LIMITS_HOLD_MILLIS_MAX", "'7'", "1000..");
    assertEquals(7, faults.size(), faults::toString);
  }

  @Test
  void unknownKeysOfTheFileAreRefusedWithTheirLine() throws IOException {
    String file =
        file("name: n1\ndatadir: /d\nlimits:\n  hold_milis_max: 1\npeers: " + PEERS + "\n");

    List<String> faults = refused(file, Map.of("data_dir", "/d"), Map.of());

    assertReported(faults, file + ":2", "'datadir'", "data_dir");
    assertReported(faults, file + ":4", "'limits.hold_milis_max'", "limits.hold_millis_max");
  }

  @Test
  void aMisspeltSettingIsRejectedWithOnlyTheIntendedNameAsSuggestion() throws IOException {
    String rest = "name: n1\ndata_dir: /d\n";
    String peers = "\n  n1: h1:7400\n";
    assertEquals(
        List.of(directory + "/node.yaml:3: 'peeers' is not a setting; did you mean 'peers'?"),
        refused(file(rest + "peeers:" + peers), Map.of(), Map.of()));
    Map<String, String> meant =
        Map.of(
            "limit: {waiters_max: 5}", "limits",
            "dataDir: /d", "data_dir",
            "data-directory: /d", "data_dir",
            "htpp:", "http",
            "tls: {cert: /c}", "tls.certificate",
            "waiters_max: 5", "limits.waiters_max",
            "limits: {hold_milis_max: 5}", "limits.hold_millis_max");
    for (Map.Entry<String, String> entry : meant.entrySet()) {
      List<String> faults = refused(file(entry.getKey()), FLAGS, Map.of());
      assertEquals(1, faults.size(), faults::toString);
      assertReported(faults, "did you mean '%s'?".formatted(entry.getValue()));
    }
    assertReported(refused(file("colour: red"), FLAGS, Map.of()), "'colour'", "there are: name");
    assertReported(refused("", FLAGS, Map.of("TIDEMARK_FOO", "x")), "There are: TIDEMARK_NAME");
    assertReported(refused(file("limits: 5"), FLAGS, Map.of()), "limits", "lines below it");
  }

  @Test
  void anUnreadableFileIsTheOnlyErrorReported() throws IOException {
    assertEquals(1, refused(directory + "/absent.yaml", Map.of(), Map.of()).size());
    assertEquals(1, refused(file("name: n1\nhttp: 'open\n"), Map.of(), Map.of()).size());
  }

  @Test
  void aFileIsReadInEveryUnicodeEncodingThatEditorsSaveIn() throws IOException {
    String text = "# Müller's node\r\nname: n1\r\ndata_dir: /größe\r\npeers: " + PEERS + "\r\n";
    List<byte[]> saved =
        List.of(
            text.getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE),
            ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16BE),
            ("# M\uFFFDller\n" + text).getBytes(StandardCharsets.UTF_8),
            text.getBytes(StandardCharsets.UTF_16LE),
            text.getBytes(StandardCharsets.UTF_16BE));
    Path file = directory.resolve("node.yaml");
    for (byte[] bytes : saved) {
      Files.write(file, bytes);
      assertEquals(
          Path.of("/größe"), valid(file.toString(), Map.of(), Map.of()).config().dataDir());
    }
    Files.write(file, text.getBytes(Charset.forName("windows-1252")));
    assertEquals(
        List.of(file + ":1: there is a character that is not in UTF-8; save the file as UTF-8"),
        refused(file.toString(), Map.of(), Map.of()));
    Files.write(file, "name: n1\ndata_dir: /gr\u00F6\n".getBytes(StandardCharsets.ISO_8859_1));
    assertReported(refused(file.toString(), Map.of(), Map.of()), "node.yaml:2: ", "as UTF-8");
  }

  @Test
  void theSuggestedExampleIsTheInputInTheCorrectForm() {
    for (String[] typed :
        new String[][] {
          {"backup.interval", "6 hours", "6h"},
          {"backup.interval", "90 Minutes", "90m"},
          {"backup.interval", "1h 30min", "90m"},
          {"backup.interval", "1.5 h", "90m"},
          {"backup.interval", "PT12H", "12h"},
          {"backup.interval", "2 weeks", "14d"},
          {"backup.interval", "3s", "10s"},
          {"backup.interval", "often", "6h"},
          {"backup.retain", "7 files", "7"},
          {"backup.retain", "all", "28"},
          {"http", "9090", "127.0.0.1:9090"},
          {"http", ":9090", "0.0.0.0:9090"},
          {"http", "http://10.0.0.1:9090/", "10.0.0.1:9090"},
          {"http", "10.0.0.1", "10.0.0.1:8080"},
          {"raft", "node-1.example", "node-1.example:7400"},
          {"name", "N1", "n1"},
          {"peers", "n1:10.0.0.7:7401", "n1=10.0.0.7:7401"},
          {"peers", "10.0.0.7", "n1=10.0.0.7:7400"},
          {"limits.hold_millis_max", "30 s", "30000"},
          {"limits.waiters_max", "30,000", "30000"},
          {"limits.snapshot_bytes", "64 MiB", "67108864"},
        }) {
      Map<String, String> flags = with(typed[0], typed[1]);
      flags.putIfAbsent("backup.dir", "/b");
      List<String> faults = refused("", flags, Map.of());
      assertTrue(
          faults.stream().anyMatch(fault -> fault.endsWith("; for example " + typed[2])),
          () -> "no %s in %s".formatted(typed[2], faults));
    }
  }

  @Test
  void unknownVariablesWithThePrefixAreRefused() {
    assertReported(
        refused("", FLAGS, Map.of("TIDEMARK_HTPP", "x")), "TIDEMARK_HTPP", "TIDEMARK_HTTP");
  }

  @Test
  void unrelatedAndKubernetesVariablesAreIgnored() {
    Map<String, String> environment = new HashMap<>(Map.of("PATH", "/bin", "TIDEMARKET", "x"));
    NodeConfigLoader.OTHER_VARIABLES.stream()
        .filter(variable -> !variable.equals("TIDEMARK_CONFIG"))
        .forEach(variable -> environment.put(variable, "x"));
    for (String variable :
        List.of(
            "TIDEMARK_URLS",
            "TIDEMARK_URLS_0",
            "TIDEMARK_DEADLINE",
            "TIDEMARK_PREFETCH_ORDERS_HELDMAX",
            "TIDEMARK_SSL_CACERTIFICATE",
            "TIDEMARK_IMAGE",
            "TIDEMARK_SERVICE_HOST",
            "TIDEMARK_SERVICE_PORT",
            "TIDEMARK_SERVICE_PORT_HTTP",
            "TIDEMARK_PORT",
            "TIDEMARK_PORT_8080_TCP",
            "TIDEMARK_PORT_8080_TCP_ADDR",
            "TIDEMARK_CLIENT_SERVICE_HOST")) {
      environment.put(variable, "10.0.0.1");
    }

    valid("", FLAGS, environment);
  }

  @Test
  void anUnknownLimitFlagIsRefused() {
    assertReported(
        refused("", with("limits.nothing", "1"), Map.of()), "--limit nothing", "there are");
  }

  @Test
  void aNodeBoundToAllAddressesAdvertisesItsHostFromThePeerList() {
    assertEquals(
        HostPort.parse("h1:8080"),
        valid("", with("http", "0.0.0.0:8080"), Map.of()).config().httpAddress());
    assertEquals(
        HostPort.parse("h1:8080"),
        valid("", with("http", "[::]:8080"), Map.of()).config().httpAddress());
    assertEquals(
        HostPort.parse("10.0.0.9:8080"),
        valid("", with("http", "10.0.0.9:8080"), Map.of()).config().httpAddress());
  }

  @Test
  void thisNodeMustBeAmongThePeers() {
    assertReported(
        refused("", with("name", "n9"), Map.of()), "name", "'n9'", "[n1, n2, n3]", "n9=");
  }

  @Test
  void anEvenNumberOfPeersIsAWarningAndMoreThanSevenIsRefused() {
    List<String> warnings = valid("", with("peers", "n1=a:1,n2=b:1"), Map.of()).warnings();
    assertReported(warnings, "peers", "2 members", "use 3 or 5");
    assertEquals(List.of(), valid("", FLAGS, Map.of()).warnings());
    assertEquals(List.of(), valid("", with("peers", "n1=a:1"), Map.of()).warnings());

    String eight = "n1=a:1,n2=a:2,n3=a:3,n4=a:4,n5=a:5,n6=a:6,n7=a:7,n8=a:8";
    assertReported(refused("", with("peers", eight), Map.of()), "peers", "8 members", "3 or 5");
  }

  @Test
  void addressesAndNamesOfPeersMustDiffer() {
    assertReported(refused("", with("peers", "n1=a:1,n2=a:1"), Map.of()), "n1 and n2", "a:1");
    assertReported(refused("", with("peers", "n1=a:1,n1=a:2"), Map.of()), "'n1' is named twice");
    assertReported(refused("", with("peers", "n1=0.0.0.0:1"), Map.of()), "can't be reached");
  }

  @Test
  void redisIsServedOnlyIfEnabledAndOnItsOwnPort() {
    assertNull(valid("", FLAGS, Map.of()).config().ports().redis());
    assertEquals(
        HostPort.parse("h1:6379"),
        valid("", with("redis", "h1:6379"), Map.of()).config().ports().redis());
    assertReported(refused("", with("redis", "h1:7400"), Map.of()), "redis", "collides with raft");
    assertReported(refused("", with("redis", "0.0.0.0:8080"), Map.of()), "redis", "with http");
  }

  @Test
  void httpAndRaftMustNotShareAPort() {
    assertReported(
        refused("", with("http", "h1:7400"), Map.of()), "http", "collides with raft h1:7400");
    assertReported(refused("", with("http", "0.0.0.0:7400"), Map.of()), "http", "collides");
    assertReported(refused("", with("http", "h2:7400"), Map.of()), "http", "peer n2");
    valid("", with("http", "h2:7401"), Map.of());
  }

  @Test
  void aCertificateAndItsKeyMustBeSetTogether() throws IOException {
    assertReported(
        refused("", with("tls.key", "/k"), Map.of()), "tls.key", "--tls-key", "tls.certificate is");
    assertReported(
        refused(file("tls:\n  certificate: /c\n"), FLAGS, Map.of()),
        "tls.certificate",
        "node.yaml:2",
        "tls.key is not; give both or neither");
  }

  @Test
  void anUnreadableBackupEncryptionKeyPreventsTheStart() throws IOException {
    Path key = directory.resolve("backup.key");
    Map<String, String> flags = with("backup.dir", "/backups");
    flags.put("backup.encrypt_to", key.toString());
    assertReported(
        refused("", flags, Map.of()), "backup.encrypt_to (from --backup-encrypt-to)", "be read");
    Files.writeString(key, "short");
    assertReported(refused("", flags, Map.of()), "backup.encrypt_to", "openssl rand -hex 32");
    Files.writeString(key, "0f".repeat(32));
    BackupSchedule backup = valid("", flags, Map.of()).config().backup();
    assertEquals(key, backup == null ? null : backup.encryptTo());

    assertReported(
        refused("", with("backup.encrypt_to", key.toString()), Map.of()), "backup.dir is not");
  }

  @Test
  void limitsMustBeConsistentWithEachOther() {
    assertReported(
        refused("", with("limits.election_millis_min", "1200"), Map.of()),
        "limits.election_millis_min (from --limit election_millis_min): 1200 must be below",
        "1200 (from the default)");
    assertReported(
        refused("", with("limits.window_ahead_millis", "60000"), Map.of()), "1000..59999");
    assertReported(
        refused("", with("limits.window_ahead_millis", "40001"), Map.of()),
        "limits.window_ahead_millis (from --limit window_ahead_millis): 40001",
        "limits.clock_report_millis, which is 15000 (from the default)",
        "more than 55000");
  }

  @Test
  void aMalformedFileIsRejectedWithTheLineNumber() throws IOException {
    assertReported(refused(file("- a\n- b\n"), FLAGS, Map.of()), ":1: ");
    assertReported(refused(file("http: 'open\n"), FLAGS, Map.of()), "node.yaml:");
    assertReported(refused(file("http: h:1\nhttp: h:2\n"), FLAGS, Map.of()), ":2: ", "http");
    assertReported(refused(file("http:\n"), FLAGS, Map.of()), "http", ":1", "no value");
    assertReported(refused(file("http: [1]\n"), FLAGS, Map.of()), "http", ":1", "single value");
    assertReported(
        refused(file("http: h:1\n---\nraft: h:2\n"), FLAGS, Map.of()), "one YAML document");
    assertReported(refused(directory.toString(), FLAGS, Map.of()), "is a directory");
    List<String> unclosed = refused(file("http: {a: 1\n"), FLAGS, Map.of());
    assertReported(unclosed, "expected ',' or '}'");
    assertFalse(unclosed.toString().contains("while parsing"), unclosed::toString);
    for (String broken :
        List.of("http: {a: 1\n", "http: a\n- b\n", "http: \"a\n", "\thttp: a\n", "http: 'a' b\n")) {
      String messages = refused(file(broken), FLAGS, Map.of()).toString();
      assertFalse(messages.matches("(?s).*(<[a-z ]+>|reader|\\^|`).*"), messages);
    }
    assertReported(
        refused(directory + "/absent.yaml", FLAGS, Map.of()), "absent.yaml", "no such file");
    valid(file(""), FLAGS, Map.of());
  }

  @Test
  void defaultLimitsAreInRange() {
    for (Limit limit : Limit.values()) {
      long value = limit.defaultValue();
      assertTrue(value >= limit.min() && value <= limit.max(), limit::key);
      assertEquals(value, NodeLimits.DEFAULT.get(limit), limit::key);
    }
  }

  private static LoadedConfig.Valid valid(
      String file, Map<String, String> flags, Map<String, String> environment) {
    LoadedConfig loaded = NodeConfigLoader.load(file, flags, environment);
    return assertInstanceOf(LoadedConfig.Valid.class, loaded, loaded::toString);
  }

  private static List<String> refused(
      String file, Map<String, String> flags, Map<String, String> environment) {
    LoadedConfig loaded = NodeConfigLoader.load(file, flags, environment);
    List<String> faults =
        assertInstanceOf(LoadedConfig.Refused.class, loaded, loaded::toString).faults();
    faults.forEach(fault -> assertEquals(1, fault.lines().count(), fault));
    return faults;
  }

  private static Map<String, String> with(String key, String value) {
    Map<String, String> flags = new HashMap<>(FLAGS);
    flags.put(key, value);
    return flags;
  }

  /** Asserts that one line contains all the given parts. */
  private static void assertReported(List<String> lines, String... parts) {
    assertTrue(
        lines.stream().anyMatch(line -> List.of(parts).stream().allMatch(line::contains)),
        () -> List.of(parts) + " is not said in one of " + lines);
  }

  private String file(String content) throws IOException {
    return Files.writeString(directory.resolve("node.yaml"), content).toString();
  }
}
