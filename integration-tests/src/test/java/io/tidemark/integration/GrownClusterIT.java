package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A cluster that began as one node, whose settings still name only itself. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class GrownClusterIT {

  @AutoClose private final RealCluster cluster = RealCluster.of(1, 1);

  @Test
  void theFounderIsWarnedOfAndRefusesToStartWithoutItsDisk() {
    RealNode founder = cluster.node(0);
    RealNode added = cluster.spares().getFirst();
    cluster.start(founder);
    cluster.startJoining(added);
    founder.awaitReady(RealCluster.PATIENCE);
    String clusterId = founder.cluster().path("cluster_id").asString();

    String output = cluster.run("member", "add", added.name(), "127.0.0.1:" + added.raftPort());
    assertTrue(output.contains("warning: the setting 'peers' of n1 names only itself"), output);
    added.awaitReady(RealCluster.PATIENCE);
    added.await(
        RealCluster.PATIENCE,
        "warning of n1",
        () -> added.get("/v1/cluster/findings").body().contains("'peers' of n1 names only itself"));

    founder.kill();
    founder.wipe();
    int logOffset = founder.logText().length();
    cluster.start(founder);

    assertEquals(6, founder.process().exitCode(), founder::logText);
    String log = founder.logText().substring(logOffset);
    assertTrue(log.contains("cluster %s has called it as a member".formatted(clusterId)), log);
    assertTrue(log.contains("tidemark member rejoin n1"), log);
    assertFalse(log.contains("serves as incarnation"), log);
  }
}
