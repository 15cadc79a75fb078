package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.core.value.FeatureLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

/**
 * Upgrades three voters and then their issuer, automatically and under load. The archive is in
 * {@code sync}. Runs like {@link UpgradeIT}.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
@EnabledIfSystemProperty(named = "tidemark.it.previous", matches = ".+")
final class IssuerUpgradeIT {

  private static final String UPGRADE = "/v1/cluster/upgrade";
  private static final long LOAD_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(800);

  private final Path previous =
      Path.of(System.getProperty("tidemark.it.previous"), "tidemark").toAbsolutePath();
  private final DocumentHistory history = new DocumentHistory();

  @AutoClose private final RealCluster cluster = RealCluster.of(3, 1);

  private final RealNode n1 = cluster.node(0);
  private final RealNode issuer = cluster.spares().getFirst();
  private final Path archive = cluster.directory().resolve("archive");
  private final String archiveUrl = "file://" + archive;

  @Test
  void theLevelRisesOnlyAfterTheIssuerIsUpgraded() throws IOException {
    startPreviousRelease();
    int level = ok(n1.get(UPGRADE)).path("feature_level").asInt();
    assumeTrue(level < FeatureLevel.LATEST, "this version adds no feature level");
    history.write(issuer, "old");

    try (BalancedLoad load =
        new BalancedLoad(
            cluster.everyone(),
            LOAD_PAUSE_NANOS,
            IdKind.SEQUENCE,
            IdKind.MONOTONIC,
            IdKind.SNOWFLAKE)) {
      upgradeVoters();
      assertHeldForTheIssuer(level);
      upgradeIssuer();
      history.write(issuer, "finished");
      load.stop();
      assertEquals(List.of(), load.wrong());
      assertEquals(List.of(), load.failures());
    }

    cluster.everyone().forEach(history::verify);
    assertEquals("sync", ok(n1.get("/v1/cluster/archive")).path("mode").asString());
    cluster.run("archive", "verify", archiveUrl, "--max-age", "1m");
  }

  private void startPreviousRelease() throws IOException {
    for (RealNode node : cluster.everyone()) {
      node.launchBy(previous);
      node.variables().put("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    }
    Files.createDirectory(archive);
    cluster.nodes().forEach(node -> node.flags().addAll(List.of("--archive", archiveUrl)));
    cluster.startAll();
    issuer.startIssuer(cluster.peers());
    cluster.everyone().forEach(node -> node.awaitReady(RealCluster.PATIENCE));
    cluster.awaitAllConnected();
    cluster.putNamespaces();
    cluster.put(DocumentHistory.NAMESPACE, DocumentHistory.RULE);
    cluster.run("archive", "enable", "--mode", "sync");
  }

  /** Each version leads once, and writes the archive, for a follower of the other version. */
  private void upgradeVoters() {
    RealNode n3 = cluster.node(2);
    upgradeVoter(n1);
    cluster.transferLeadership(n1);
    write(n3, "new-leader");
    upgradeVoter(cluster.node(1));
    cluster.transferLeadership(n3);
    write(n1, "old-leader");
    upgradeVoter(n3);
  }

  private void upgradeVoter(RealNode voter) {
    stopAndInstall(voter);
    cluster.start(voter);
    voter.awaitReady(RealCluster.PATIENCE);
    cluster.awaitAllConnected();
  }

  private void assertHeldForTheIssuer(int level) {
    write(issuer, "held");
    JsonNode status = ok(n1.get(UPGRADE));
    assertEquals(level, status.path("feature_level").asInt());
    assertTrue(
        status.path("obstacles").toString().contains("issuer " + issuer.name()), status::toString);
  }

  private void upgradeIssuer() {
    stopAndInstall(issuer);
    issuer.startIssuer(cluster.peers());
    issuer.awaitReady(RealCluster.PATIENCE);
    n1.await(
        RealCluster.PATIENCE,
        "at the latest feature level",
        () -> n1.get(UPGRADE).json().path("feature_level").asInt() == FeatureLevel.LATEST);
  }

  /** Retries the first request, because the leader or the issuer's voter has just changed. */
  private void write(RealNode node, String prefix) {
    node.await(RealCluster.PATIENCE, "numbering", () -> history.tryDocument(node, prefix));
    history.write(node, prefix);
  }

  private static void stopAndInstall(RealNode node) {
    node.process().terminate();
    assertEquals(0, node.process().exitCode(), node::logText);
    node.launchBy(RealProcess.launcher());
  }
}
