package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.FeatureLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Upgrades a cluster of a release before the previous one. {@code -Dtidemark.it.older=DIR} names
 * its distribution; {@code packaging/check-upgrade} sets that.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
@EnabledIfSystemProperty(named = "tidemark.it.older", matches = ".+")
final class OlderClusterIT {

  private final Path older =
      Path.of(System.getProperty("tidemark.it.older"), "tidemark").toAbsolutePath();
  private final DocumentHistory history = new DocumentHistory();

  @AutoClose private final RealCluster cluster = RealCluster.of(3);
  private final RealNode n1 = cluster.node(0);
  private final RealNode n2 = cluster.node(1);
  private final RealNode n3 = cluster.node(2);

  @BeforeEach
  void startTheOlderRelease() {
    for (RealNode node : cluster.nodes()) {
      node.launchBy(older);
      node.variables().put("TIDEMARK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    }
    cluster.startAll();
    cluster.awaitAllReady();
    n1.await(
        RealCluster.PATIENCE,
        "at its release's level",
        () -> n1.put("/v1/namespaces/" + DocumentHistory.NAMESPACE, DocumentHistory.RULE).ok());
    history.write(n1, "old");
  }

  @Test
  void aRollingUpgradeStopsAtItsFirstNodeAndAFullStopSucceeds() {
    n3.kill();
    start(n3, RealProcess.launcher());
    assertEquals(6, n3.process().exitCode(), n3::logText);
    assertTrue(n3.logText().contains("tidemark upgrade finish"), n3::logText);
    start(n3, older);
    n3.awaitReady(RealCluster.PATIENCE);
    history.verify(n3);

    cluster.killAll();
    cluster.nodes().forEach(node -> start(node, RealProcess.launcher()));
    cluster.awaitAllReady();
    assertServesAt(FeatureLevel.LATEST);
  }

  @Test
  void nothingIsIssuedUntilADeadVoterIsRemoved() {
    cluster.killAll();
    List<RealNode> survivors = List.of(n1, n2);
    for (RealNode node : survivors) {
      node.variables().put("TIDEMARK_UPGRADE", "manual");
      start(node, RealProcess.launcher());
    }
    for (RealNode node : survivors) {
      Awaitility.await()
          .atMost(RealCluster.PATIENCE)
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(
              () -> node.tryCall("POST", "/generate", Map.of(), "{}").body(),
              body -> body.contains("start n3 with this version"));
    }
    assertFalse(n1.isReady());
    assertEquals(503, n1.put("/v1/namespaces/new", DocumentHistory.RULE).status());
    cluster.run("snapshot", "save", cluster.directory().resolve("backup").toString());

    cluster.run("member", "remove", "n3", "--yes");
    survivors.forEach(node -> node.awaitReady(RealCluster.PATIENCE));
    assertServesAt(FeatureLevel.SERVED_MIN);
  }

  private void start(RealNode node, Path launcher) {
    node.launchBy(launcher);
    cluster.start(node);
  }

  private void assertServesAt(int level) {
    assertEquals(level, ok(n1.get("/v1/cluster/upgrade")).path("feature_level").asInt());
    history.write(n2, "new");
    history.verify(n1);
  }
}
