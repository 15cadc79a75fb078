package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.crypto.MasterKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/** Searches all files and logs of encrypted nodes for users' text, its hashes and secrets. */
@ExtendWith(ClusterLogs.class)
@Tag("slow")
final class EncryptionIT {
  private static final long LOAD_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final MasterKey firstKey = MasterKey.generate();
  private final DocumentHistory history = new DocumentHistory();

  @AutoClose private RealCluster cluster;
  @AutoClose private Markers markers;
  private ClusterEncryption encryption;

  @Test
  void aNewClusterIsEncryptedFromItsFirstEntry() throws Exception {
    create(RealCluster.of(1));
    RealNode node = cluster.node(0);
    encryption.useKeys(firstKey);
    startAll();
    writeMarkers();
    assertNoSecretIsReported(node);
    node.kill();
    markers.assertNoneFoundIn(cluster.nodes());

    startAll();
    encryption.takeSnapshot(node);
    markers.verify(node);
    node.kill();
    markers.assertNoneFoundIn(cluster.nodes());
  }

  @Test
  @Tag("release")
  void aRunningClusterIsEncryptedRotatesItsKeysAndGrows() throws Exception {
    create(RealCluster.of(3, 1));
    startAll();
    writeMarkers();
    cluster.putNamespaces();
    cluster.put(DocumentHistory.NAMESPACE, DocumentHistory.RULE);
    cluster.nodes().forEach(encryption::takeSnapshot);
    history.write(cluster.node(0), "clear");
    cluster.killAll();
    markers.assertAllFoundIn(cluster.nodes());

    encryption.useKeys(firstKey);
    startAll();
    assertFalse(encryption.status().path("enabled").asBoolean(), "a key alone changes nothing");
    MasterKey secondKey = MasterKey.generate();
    markers.learn(secondKey);
    underLoad(this::enableAndKillANode);
    cluster.killAll();
    markers.assertNoneFoundIn(cluster.nodes());

    startAll();
    underLoad(() -> rotateBothKeys(secondKey));
    cluster.killAll();
    encryption.useKeys(secondKey);
    startAll();
    RealNode joined = join();
    for (RealNode node : cluster.everyone()) {
      markers.verify(node);
      history.verify(node);
    }
    cluster.killAll();
    markers.assertNoneFoundIn(cluster.everyone());
    assertTrue(joined.logText().contains("the checkpoint is complete"), joined::logText);
  }

  /** Kills a follower other than n1, because no write may fail, and they all go to n1. */
  private void enableAndKillANode() {
    RealNode victim = cluster.others(cluster.awaitLeader()).getLast();
    encryption.enable();
    victim.await(
        RealCluster.PATIENCE,
        "encrypting",
        () -> victim.get("/v1/cluster/encryption").json().path("enabled").asBoolean());
    victim.kill();
    history.write(cluster.node(0), "meanwhile");
    assertFalse(encryption.status().path("complete").asBoolean());
    cluster.start(victim);
    victim.awaitReady(RealCluster.PATIENCE);
    encryption.awaitComplete();
  }

  private void rotateBothKeys(MasterKey secondKey) throws IOException {
    JsonNode before = encryption.status();
    encryption.rotateDataKey();
    assertNotEquals(before.path("data_key_id"), encryption.awaitComplete().path("data_key_id"));
    encryption.useKeys(secondKey, firstKey);
    cluster.run("encryption", "rotate", "master", "--wait");
    assertEquals(secondKey.id(), encryption.awaitComplete().path("master_key_id").asString());
    assertNoSecretInEvents(cluster.node(0));
  }

  private RealNode join() {
    RealNode node = cluster.spares().getFirst();
    cluster.startJoining(node);
    cluster.run("member", "add", node.name(), "127.0.0.1:" + node.raftPort());
    node.awaitReady(RealCluster.PATIENCE);
    return node;
  }

  private void assertNoSecretIsReported(RealNode node) throws IOException {
    Path bundle = cluster.directory().resolve("bundle.tar.gz");
    cluster.run("debug", "bundle", bundle.toString());
    try (InputStream in = new GZIPInputStream(Files.newInputStream(bundle))) {
      assertEquals(Set.of(), markers.secrets().inStream(in), "debug bundle");
    }
    ProcessHandle process = ProcessHandle.of(node.process().pid()).orElseThrow();
    String arguments = process.info().commandLine().orElseThrow();
    assertEquals(Set.of(), markers.secrets().inText(arguments), "process arguments");
    assertNoSecretInEvents(node);
  }

  private void assertNoSecretInEvents(RealNode node) {
    Answer events = node.get("/v1/events?limit=1000");
    assertTrue(events.body().contains("\"key.created\""), events::toString);
    assertEquals(Set.of(), markers.secrets().inText(events.body()), "events");
    assertEquals(Set.of(), markers.secrets().inText(encryption.status().toString()), "status");
  }

  private interface Step {
    void run() throws IOException;
  }

  private void underLoad(Step step) throws IOException {
    try (BalancedLoad load =
        new BalancedLoad(cluster.nodes(), LOAD_PAUSE_NANOS, IdKind.SEQUENCE, IdKind.MONOTONIC)) {
      step.run();
      load.stop();
      assertTrue(load.served() > 0);
      assertEquals(List.of(), load.wrong());
      assertEquals(List.of(), load.failures());
    }
  }

  private void create(RealCluster created) {
    cluster = created;
    encryption = new ClusterEncryption(cluster);
    // Each change of a key has to fill a log segment.
    cluster
        .everyone()
        .forEach(node -> node.variables().put("TIDEMARK_LIMITS_LOG_SEGMENT_BYTES", "1048576"));
  }

  private void startAll() {
    cluster.startAll();
    cluster.awaitAllReady();
    cluster.awaitAllConnected();
  }

  private void writeMarkers() throws Exception {
    markers = new Markers(cluster);
    markers.learn(firstKey);
    markers.writeAll();
  }
}
