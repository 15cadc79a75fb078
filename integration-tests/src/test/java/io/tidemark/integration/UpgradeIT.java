package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.FeatureLevel;
import io.tidemark.crypto.MasterKey;
import io.tidemark.tools.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/**
 * Upgrades a cluster with documents under load with {@code upgrade: manual}, rolls it back,
 * upgrades it again and finishes. A busy {@code monotonic} counter and thousands of Redis keys must
 * stay in order throughout. {@code -Dtidemark.it.previous=DIR} names the distribution that it
 * begins with; {@code packaging/check-upgrade} sets that.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
@EnabledIfSystemProperty(named = "tidemark.it.previous", matches = ".+")
final class UpgradeIT {

  private static final String UPGRADE = "/v1/cluster/upgrade";
  private static final long LOAD_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  /** Far above the rate at which the leader reserves ahead until the upgrade is finished. */
  private static final long BUSY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(40);

  private final Path previous =
      Path.of(System.getProperty("tidemark.it.previous"), "tidemark").toAbsolutePath();
  private final DocumentHistory history = new DocumentHistory();
  private final TenantHistory tenants = new TenantHistory();

  @AutoClose private final RealCluster cluster = RealCluster.of(3);
  @AutoClose private final RealCluster restored = RealCluster.of(1);

  private final RealNode n1 = cluster.node(0);
  private final RealNode n2 = cluster.node(1);
  private final RealNode n3 = cluster.node(2);

  /** The feature level of the previous release. */
  private int level;

  @Test
  void documentsSurviveAnUpgradeARollbackAndARestore() throws Exception {
    List<Integer> redisPorts = listenForRedis();
    cluster.nodes().forEach(this::usePreviousVersion);
    cluster.startAll();
    cluster.awaitAllReady();
    cluster.putNamespaces();
    putDocumentNamespace();
    history.write(n1, "old");
    // Tenants need a root key. In this mode, the other requests still work without one.
    String rootKey = cluster.run("access", "report", "-o", "plain").strip();
    cluster.nodes().forEach(node -> node.show(rootKey));
    tenants.write(n1, "old");
    Map<String, String> backedUp = history.documents();
    Path backup = saveBackupWithPreviousVersion();

    ScheduledExecutorService documents = startDocumentLoad();
    try (documents;
        ManyCounters keys = new ManyCounters(redisPorts, rootKey);
        BalancedLoad load =
            new BalancedLoad(cluster.nodes(), LOAD_PAUSE_NANOS, IdKind.SEQUENCE, IdKind.SNOWFLAKE);
        BalancedLoad counter =
            new BalancedLoad(cluster.nodes(), BUSY_PAUSE_NANOS, IdKind.MONOTONIC)) {
      if (level < FeatureLevel.LATEST) {
        upgradeAndHold();
        keys.incrementAll(0);
        rollBackAndUpgradeAgain(keys);
        finishAndRefuseThePreviousVersion();
      } else {
        upgradeAndRollBackAtTheSameLevel(keys);
      }
      awaitCounterInTheLeadersMemory();
      keys.incrementAll(2);
      load.stop();
      counter.stop();
      Measured.print("upgrade_requests", (double) load.served());
      Measured.print("upgrade_counter_requests", (double) counter.served());
      Measured.print("upgrade_key_requests", (double) keys.served());
      for (BalancedLoad each : List.of(counter, load)) {
        assertEquals(List.of(), each.wrong());
        assertEquals(List.of(), each.failures());
      }
    }
    history.write(n3, "finished");
    history.verify(n3);
    DocumentHistory.verifyDocuments(n1, history.documents());
    cluster.nodes().forEach(tenants::verify);
    tenants.suspendAndUndelete(n2);
    Measured.print("upgrade_documents", (double) history.documents().size());
    cluster.killAll();
    restore(backup, backedUp);
  }

  @Test
  void encryptionLeavesNoClearDataOfThePreviousRelease() throws Exception {
    cluster.nodes().forEach(this::usePreviousVersion);
    cluster.startAll();
    cluster.awaitAllReady();
    putDocumentNamespace();
    ClusterEncryption encryption = new ClusterEncryption(cluster);
    try (Markers markers = new Markers(cluster)) {
      markers.writeLevel5();
      encryption.takeSnapshot(n2);
      history.write(n1, "old");
      cluster.killAll();
      markers.assertAllFoundIn(cluster.nodes());

      MasterKey key = MasterKey.generate();
      markers.learn(key);
      encryption.useKeys(key);
      cluster.nodes().forEach(this::useThisVersion);
      cluster.startAll();
      cluster.awaitAllReady();
      cluster.awaitAllConnected();
      ok(n1.call("POST", UPGRADE + "/finish", RealNode.showing(n1.key()), null));
      encryption.enable();
      encryption.awaitComplete();
      cluster.nodes().forEach(markers::verify);
      history.verify(n2);
      cluster.killAll();
      markers.assertNoneFoundIn(cluster.nodes());
    }
  }

  /** Returns the nodes' ports. */
  private List<Integer> listenForRedis() {
    int first = FreePorts.row(cluster.nodes().size());
    List<Integer> ports = new ArrayList<>();
    for (RealNode node : cluster.nodes()) {
      ports.add(first + ports.size());
      node.flags().addAll(List.of("--redis", "127.0.0.1:" + ports.getLast()));
    }
    return ports;
  }

  private void putDocumentNamespace() {
    level = ok(n1.get(UPGRADE)).path("target_level").asInt();
    Awaitility.await("feature level " + level)
        .atMost(RealCluster.PATIENCE)
        .until(
            () -> n1.put("/v1/namespaces/" + DocumentHistory.NAMESPACE, DocumentHistory.RULE).ok());
  }

  /** Without a new feature level there is nothing to finish, and a rollback stays possible. */
  private void upgradeAndRollBackAtTheSameLevel(ManyCounters keys) {
    cluster.nodes().forEach(node -> restart(node, this::useThisVersion));
    history.write(n1, "upgraded");
    takeSnapshot(n2);
    restart(n2, this::usePreviousVersion);
    restart(n3, this::usePreviousVersion);
    keys.incrementAll(1);
    history.write(n2, "rolled-back");
    history.verify(n2);
    history.verify(n3);
    restart(n2, this::useThisVersion);
    restart(n3, this::useThisVersion);
  }

  private void upgradeAndHold() {
    restart(n3, this::useThisVersion);
    cluster.awaitAllConnected();
    String halfway = cluster.run("upgrade", "status");
    assertTrue(halfway.contains("n1 supports only feature level " + level), halfway);
    tenants.write(n3, "halfway");
    restart(n2, this::useThisVersion);
    restart(n1, this::useThisVersion);
    cluster.awaitAllConnected();
    JsonNode status = ok(n1.get(UPGRADE));
    assertEquals(level, status.path("feature_level").asInt());
    assertTrue(status.path("rollback_possible").asBoolean());
    assertEquals(0, status.path("obstacles").size(), status::toString);
    history.write(n1, "held");
    tenants.write(n1, "held");
  }

  /** One node returns with a snapshot that this version wrote, and one replays what it logged. */
  private void rollBackAndUpgradeAgain(ManyCounters keys) {
    takeSnapshot(n2);
    stop(n2);
    assertFinishIsRefused("n2 is not reachable");
    restart(n2, this::usePreviousVersion);
    restart(n3, this::usePreviousVersion);
    cluster.awaitAllConnected();
    assertFinishIsRefused("n2 supports only feature level " + level);
    history.write(n2, "rolled-back");
    history.verify(n2);
    history.verify(n3);
    // The leader decides each number, so it must be one that has read this version's data.
    cluster.transferLeadership(n2);
    keys.incrementAll(1);
    tenants.write(n2, "rolled-back");
    cluster.nodes().forEach(tenants::verify);
    restart(n2, this::useThisVersion);
    // One manual voter is enough to hold the level.
    restart(n3, node -> node.launchBy(RealProcess.launcher()));
    assertEquals(level, ok(n3.get(UPGRADE)).path("feature_level").asInt());
  }

  private void finishAndRefuseThePreviousVersion() {
    cluster.awaitAllConnected();
    cluster.nodes().forEach(this::takeSnapshot);
    cluster.transferLeadership(n1);
    String finished = cluster.run("upgrade", "finish", "--yes");
    assertTrue(
        finished.contains("rose from %d to %d".formatted(level, FeatureLevel.LATEST)), finished);
    stop(n3);

    usePreviousVersion(n3);
    cluster.start(n3);
    assertNotEquals(0, n3.process().exitCode());
    assertTrue(n3.logText().contains("upgrade this node"), n3::logText);

    useThisVersion(n3);
    cluster.start(n3);
    n3.awaitReady(RealCluster.PATIENCE);
    awaitMigrated(n3);
    assertEquals(FeatureLevel.LATEST, ok(finish(n3)).path("previous_level").asInt());
    String events = upgradeEvents();
    assertEquals(1, events.split("\"cluster.upgraded\"", -1).length - 1, events);
  }

  private String upgradeEvents() {
    StringBuilder events = new StringBuilder();
    String after = "";
    while (true) {
      Answer page = n1.get("/v1/events?action=cluster.upgraded" + after);
      assertTrue(page.ok(), page::toString);
      events.append(page.body());
      if (!page.header("Tidemark-More").equals("true")) {
        return events.toString();
      }
      after = "&after=" + page.header("Last-Event-ID");
    }
  }

  /** Shows that the counter stays in order while it moves from the log to the leader's memory. */
  private void awaitCounterInTheLeadersMemory() {
    RealNode next = cluster.others(cluster.awaitLeader()).getFirst();
    cluster.transferLeadership(next);
    BusyCounter.make(next, "it-monotonic");
  }

  /** The restore raises the level of the backup, to record its holds. */
  private void restore(Path backup, Map<String, String> documents) {
    RealNode node = restored.node(0);
    restored.run(
        "snapshot",
        "restore",
        backup.toString(),
        "--data-dir",
        node.dataDir().toString(),
        "--name",
        node.name(),
        "--peers",
        restored.peers(),
        "--clock-error-at-most",
        "1",
        "--reserved-at-most",
        "1000000",
        "--old-cluster-stopped");
    useThisVersion(node);
    restored.start(node);
    node.awaitReady(RealCluster.PATIENCE);
    assertTrue(ok(finish(node)).path("previous_level").asInt() >= FeatureLevel.DEFAULT_HOLDS);
    awaitMigrated(node);
    DocumentHistory.verifyDocuments(node, documents);
  }

  private Path saveBackupWithPreviousVersion() {
    Path backup = cluster.directory().resolve("backup.snap");
    try (RealProcess save =
        RealProcess.start(
            previous,
            cluster.directory().resolve("save.log"),
            Map.of(
                "TIDEMARK_ENDPOINTS",
                "http://127.0.0.1:" + n1.httpPort(),
                "TIDEMARK_API_KEY",
                n1.key()),
            List.of("snapshot", "save", backup.toString()))) {
      assertEquals(0, save.exitCode(), save::output);
    }
    return backup;
  }

  /** A document that one node fails to number is requested from the next, as a client would. */
  private ScheduledExecutorService startDocumentLoad() {
    ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    AtomicInteger next = new AtomicInteger();
    Runnable document =
        () -> {
          int number = next.getAndIncrement();
          for (int i = 0; i < 3; i++) {
            if (history.tryDocument(cluster.node((number + i) % 3), "load-" + number)) {
              return;
            }
          }
        };
    var _ = thread.scheduleWithFixedDelay(document, 0, LOAD_PAUSE_NANOS, TimeUnit.NANOSECONDS);
    return thread;
  }

  private void usePreviousVersion(RealNode node) {
    node.launchBy(previous);
    node.variables().remove("TIDEMARK_UPGRADE");
    node.variables().put("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
  }

  private void useThisVersion(RealNode node) {
    node.launchBy(RealProcess.launcher());
    node.variables().put("TIDEMARK_UPGRADE", "manual");
  }

  private void restart(RealNode node, Consumer<RealNode> version) {
    stop(node);
    version.accept(node);
    cluster.start(node);
    node.awaitReady(RealCluster.PATIENCE);
  }

  private static void stop(RealNode node) {
    if (node.isAlive()) {
      node.process().terminate();
      node.process().exitCode();
    }
  }

  private void takeSnapshot(RealNode node) {
    ok(n1.call("POST", "/v1/cluster/members/%s/snapshot".formatted(node), Map.of(), null));
  }

  private static Answer finish(RealNode node) {
    return node.call("POST", UPGRADE + "/finish", Map.of(), null);
  }

  private void assertFinishIsRefused(String reason) {
    Answer refused = finish(n1);
    assertEquals(409, refused.status(), refused::body);
    assertTrue(refused.body().contains(reason), refused::body);
  }

  private static void awaitMigrated(RealNode node) {
    Awaitility.await("every member has migrated")
        .atMost(RealCluster.PATIENCE)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          JsonNode status = ok(node.get(UPGRADE));
          assertFalse(status.path("rollback_possible").asBoolean());
          status
              .path("members")
              .forEach(member -> assertTrue(member.path("migrated").asBoolean(), status::toString));
        });
  }
}
