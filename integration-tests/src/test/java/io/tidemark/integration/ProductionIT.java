package io.tidemark.integration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.integration.Guide.Step;
import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code docs/operations/production.md} on {@link LoopbackHosts} and with MinIO, and checks
 * that the cluster has everything that the page promises, and survives the loss of all hosts.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@Tag("release")
final class ProductionIT {
  private static final Path ROOT = Path.of("..").toAbsolutePath();
  private static final Path MINIO = ROOT.resolve("packaging/minio");
  private static final List<String> NODES = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");
  private static final String NEW_NODE = "127.0.0.4";
  private static final String PROMETHEUS = "127.0.0.9";
  private static final String REF = "first-test";
  private static final Duration STEP_MAX = Duration.ofMinutes(4);

  /** The CLI's exit codes for a cluster that is unavailable, as it can be on a busy machine. */
  private static final Set<Integer> UNAVAILABLE = Set.of(3, 5, 7);

  private final int httpPort = FreePorts.row(3);
  private final int raftPort = httpPort + 1;
  private final String storeAddress = "127.0.0.1:" + (httpPort + 2);

  private final List<SmallDisk> disks = new ArrayList<>();

  @TempDir private Path directory;
  @TempDir private Path workstation;
  private RealProcess store;
  private LoopbackHosts hosts;
  private Terminal terminal;

  @BeforeEach
  void provideWhatThePageRequires() throws Exception {
    boolean installed = new ProcessBuilder(MINIO.toString(), "path").start().waitFor() == 0;
    assumeTrue(installed || System.getenv("CI") != null, "install minio or micromamba");
    store =
        RealProcess.start(
            MINIO,
            directory.resolve("minio.log"),
            Map.of(),
            List.of(
                "serve", directory.resolve("minio").toString(), storeAddress, "example-archive"));
    hosts =
        new LoopbackHosts(
            directory,
            Stream.concat(NODES.stream(), Stream.of(NEW_NODE, PROMETHEUS)).toList(),
            Map.of(
                "TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1",
                // These keep the SDK and curl on this machine, even if the page loses a setting.
                "AWS_ENDPOINT_URL_S3", "http://" + storeAddress,
                "AWS_EC2_METADATA_DISABLED", "true",
                "no_proxy", "*"));
    Files.createFile(workstation.resolve("tidemark_1.0.0_amd64.deb"));
    terminal = hosts.openTerminal(workstation);
    await("MinIO", () -> terminal.run("curl -fsS " + storeAddress + "/minio/health/cluster") == 0);
  }

  @AfterEach
  void stopBeforeTheDirectoriesAreDeleted() throws Exception {
    for (AutoCloseable started : new AutoCloseable[] {terminal, hosts, store}) {
      if (started != null) {
        started.close();
      }
    }
    disks.forEach(SmallDisk::close);
  }

  @Test
  void thePageLeadsToASecureArchivedAndMonitoredCluster() throws IOException {
    String text = adapted(Files.readString(ROOT.resolve("docs/operations/production.md")));
    int replacement = text.indexOf("## Replace a host");
    Guide page = Guide.parse(text.substring(0, replacement));
    for (Map.Entry<String, String> file : page.files().entrySet()) {
      Files.writeString(workstation.resolve(file.getKey()), file.getValue());
    }
    follow(page);

    for (String node : NODES) {
      assertRequiresHttpsAndAKey(node);
      assertSecretsAreProtected(node);
    }
    await(
        "peer TLS on all nodes",
        () ->
            all("\"peer_tls\":\"(required)\"", get(NODES.getFirst(), "/v1/cluster", "root.key"))
                    .size()
                == NODES.size());
    assertPrometheusSeesEveryFeature(page.files().get("prometheus.yml"));
    assertTrue(page.steps().stream().anyMatch(step -> step.command().contains("--ref " + REF)));

    hosts.stopService(NODES.getLast());
    follow(Guide.parse(text.substring(replacement)));
    assertRequiresHttpsAndAKey(NEW_NODE);
    assertSecretsAreProtected(NEW_NODE);
    assertReportsEveryFeature(NEW_NODE + ":" + httpPort, page.files().get("prometheus.yml"));

    follow(new Step("tidemark generate --ref " + REF + " >before.id", ""));
    hosts.close();
    assertNoHostStoresClearText();
    restoreOnNewHosts(Map.of("n1", NODES.get(0), "n2", NODES.get(1), "n4", NEW_NODE));
    follow(new Step("tidemark generate --ref " + REF + " >after.id", ""));
    assertEquals(0, terminal.run("test -s before.id && diff before.id after.id"), terminal::output);

    hosts.close();
    store.close();
    assertNoHostStoresClearText();
    assertNoClearTextIn(directory.resolve("minio/data/example-archive"));
  }

  /** Does what the page says about losing all hosts, with the commands of the page it links to. */
  private void restoreOnNewHosts(Map<String, String> addressesByNode) throws IOException {
    String page = Files.readString(ROOT.resolve("docs/operations/restore.md"));
    String shell = all("`(runuser .+; )bash'`", page).getFirst();
    String restore =
        all("\\$ (tidemark archive restore --config .+ --never-forced)", page).getFirst();
    for (Map.Entry<String, String> node : new TreeMap<>(addressesByNode).entrySet()) {
      String address = node.getValue();
      hosts.replace(address);
      mountNewDisk(hosts.file(address, "/var/lib/tidemark"));
      follow(new Step("sh install.sh %s %s".formatted(node.getKey(), address), ""));
      // --fence-live saves the time in which the command would watch for the old cluster.
      follow(new Step("ssh root@%s \"%s%s --fence-live'\"".formatted(address, shell, restore), ""));
    }
    for (String address : addressesByNode.values()) {
      follow(new Step("ssh root@%s systemctl enable --now tidemark".formatted(address), ""));
    }
    hosts.startEnabledServices();
    for (String address : addressesByNode.values()) {
      await(
          address + " is ready",
          () -> get(address, "/health/readiness", "root.key").contains("status 200"));
      assertTrue(Files.isDirectory(hosts.file(address, "/var/lib/tidemark/lost+found")));
    }
  }

  /** Mounts an ext4 of the size that the page asks for. Its image is sparse. */
  private void mountNewDisk(Path mountPoint) throws IOException {
    Files.createDirectories(mountPoint);
    if (SmallDisk.isPossible()) {
      disks.add(SmallDisk.ext4(mountPoint, 2_048));
    } else {
      System.out.println("SKIPPED: only root can mount ext4, so a directory stands in for it");
      Files.createDirectory(mountPoint.resolve("lost+found"));
    }
  }

  /** Fills in what a reader would: addresses, the store and its credentials. */
  private String adapted(String page) {
    return page.replace("10.0.0.", "127.0.0.")
        .replace(":8080", ":" + httpPort)
        .replace(":7400", ":" + raftPort)
        .replaceAll("#archive_endpoint: .*", "archive_endpoint: http://" + storeAddress)
        .replaceAll("--retry \\d+", "--retry 5") // Repeated, to outlast the terminal's timeout.
        .replace("YOUR_KEY_ID", "tidemark")
        .replace("YOUR_SECRET", "tidemark-secret")
        .replace("/usr/share/doc/tidemark", "\"" + ROOT + "\"");
  }

  private void follow(Guide guide) throws IOException {
    for (Step step : guide.steps()) {
      follow(step);
      hosts.startEnabledServices();
    }
  }

  private void follow(Step step) {
    String command = step.command();
    await(
        command,
        () -> {
          int exit = terminal.run(command);
          boolean repeatable =
              command.startsWith("curl ")
                  || command.startsWith("tidemark check ")
                  || (command.startsWith("tidemark ") && UNAVAILABLE.contains(exit));
          assertTrue(exit == 0 || repeatable, () -> report(command));
          return exit == 0;
        });
    assertTrue(
        new StatedOutput(step.output()).findIn(terminal.output()).isPresent(),
        () -> report(command));
  }

  private void assertRequiresHttpsAndAKey(String node) throws IOException {
    assertNotEquals(
        0, terminal.run("curl -fsS http://%s:%d/health/liveness".formatted(node, httpPort)));
    terminal.run(
        "curl -sS -w 'status %%{http_code}' --cacert certs/authority.crt -X POST https://%s:%d/generate"
            .formatted(node, httpPort));
    assertTrue(terminal.output().contains("status 401"), terminal::output);
    for (String key : List.of("shop.key", "monitor.key")) {
      await(
          key + " is limited", () -> get(node, "/v1/cluster/snapshot", key).contains("status 403"));
    }
  }

  private void assertSecretsAreProtected(String node) throws IOException {
    for (Path file : filesUnder(hosts.file(node, "/etc/tidemark"))) {
      assertFalse(file.endsWith("root.key") || file.endsWith("authority.key"), file::toString);
      assertEquals(
          "rw-r-----",
          PosixFilePermissions.toString(Files.getPosixFilePermissions(file)),
          file::toString);
    }
  }

  /** Scrapes as the configuration says, with the files that were copied to Prometheus' host. */
  private void assertPrometheusSeesEveryFeature(String configuration) throws IOException {
    String job = all("job_name: (\\w+)", configuration).getFirst();
    String rules = Files.readString(prometheusFile("rule_files:\\s+-", configuration));
    assertTrue(rules.contains("up{job=\"%s\"}".formatted(job)), job);
    List<String> targets = all("targets: \\['(.+?)'], labels: \\{node: ", configuration);
    assertEquals(NODES.stream().map(node -> node + ":" + httpPort).toList(), targets);
    targets.forEach(target -> assertReportsEveryFeature(target, configuration));
  }

  private void assertReportsEveryFeature(String target, String configuration) {
    String scheme = all("scheme: (\\w+)", configuration).getFirst();
    Path authority = prometheusFile("ca_file:", configuration);
    Path key = prometheusFile("credentials_file:", configuration);
    List<String> expected =
        List.of(
            "encryption_enabled\\S* 1",
            "encryption_clear_data\\S* 0",
            "archive_mode\\S*mode=\"sync\"\\S* 1",
            "archive_configured\\S* 1",
            "archive_unwritable\\S* 0",
            "https_certificate_seconds\\S* [1-9]",
            "peer_certificate_seconds\\S* [1-9]",
            "backup_age_seconds",
            "raft_voters\\S* 3");
    await(
        target + " reports " + expected,
        () -> {
          String metrics = get(scheme + "://" + target + "/metrics", authority, key);
          return expected.stream()
              .noneMatch(line -> all("(?m)^tidemark_(" + line + ")", metrics).isEmpty());
        });
  }

  private Path prometheusFile(String setting, String configuration) {
    return hosts.file(PROMETHEUS, all(setting + " (\\S+)", configuration).getFirst());
  }

  /** Searches the data directories and the backups. */
  private void assertNoHostStoresClearText() throws IOException {
    for (String node : Stream.concat(NODES.stream(), Stream.of(NEW_NODE)).toList()) {
      assertNoClearTextIn(hosts.file(node, "/var"));
    }
  }

  private static void assertNoClearTextIn(Path place) throws IOException {
    for (Path file : filesUnder(place)) {
      assertFalse(Files.readString(file, ISO_8859_1).contains(REF), file::toString);
    }
  }

  private String get(String node, String path, String key) throws IOException {
    return get(
        "https://" + node + ":" + httpPort + path, Path.of("certs/authority.crt"), Path.of(key));
  }

  private String get(String url, Path authority, Path key) throws IOException {
    terminal.run(
        "curl -sS -w 'status %%{http_code}' --cacert '%s' -H \"Authorization: Bearer $(cat '%s')\" %s"
            .formatted(authority, key, url));
    return terminal.output();
  }

  private void await(String what, Callable<Boolean> condition) {
    try {
      Awaitility.await()
          .atMost(STEP_MAX)
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(500))
          .until(condition);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError(report(what), e);
    }
  }

  private String report(String what) {
    return String.join("\n", what, terminal.output(), store.output(), hosts.journals());
  }

  private static List<Path> filesUnder(Path place) throws IOException {
    try (Stream<Path> entries = Files.walk(place)) {
      // The image of a mounted disk lies beside it, and has the same files.
      List<Path> files =
          entries
              .filter(file -> Files.isRegularFile(file) && !file.endsWith("tidemark.image"))
              .toList();
      assertFalse(files.isEmpty(), place + " is empty");
      return files;
    }
  }

  /** Returns the first group of each match. */
  private static List<String> all(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
