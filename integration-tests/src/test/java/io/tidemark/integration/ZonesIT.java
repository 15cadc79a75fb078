package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Three voters in three zones, which prefer the zone of the last. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class ZonesIT {
  @AutoClose private final RealCluster cluster = RealCluster.of(3);

  @Test
  void leadershipReturnsToThePreferredZoneAfterARestart() {
    cluster
        .nodes()
        .forEach(node ->
            node.flags()
                .addAll(List.of("--zone", "z-" + node.name(), "--preferred-leader-zone", "z-n3")));
    cluster.startAll();
    cluster.awaitAllReady();
    cluster.awaitAllConnected();
    RealNode preferred = cluster.node(2);
    assertEquals(
        List.of("z-n1", "z-n2", "z-n3"),
        preferred.cluster().path("members").findValuesAsString("zone"));
    String metrics = preferred.get("/metrics").body();
    for (String line :
        List.of(
            "tidemark_node_info{role=\"member\",zone=\"z-n3\"} 1",
            "tidemark_zone_preferred 1",
            "tidemark_issuers 0",
            "tidemark_issuers_max 2000")) {
      assertTrue(metrics.contains("\n" + line), () -> line + " is not in " + metrics);
    }
    cluster.transferLeadership(preferred);
    // A follower that never saw n3 lead would take its own election for a transfer from the
    // earlier leader, and keep leadership for ten minutes.
    Awaitility.await("n3 keeps leading")
        .atMost(RealCluster.PATIENCE)
        .during(Duration.ofSeconds(3))
        .until(cluster::awaitLeader, preferred::equals);

    preferred.kill();
    RealNode interim = cluster.awaitLeader();
    cluster.start(preferred);

    interim.await(
        RealCluster.PATIENCE,
        "hand over",
        () -> interim.logText().contains("to n3, because it is outside the preferred zone"));
    // The line is logged when the transfer begins.
    Awaitility.await("n3 leads again")
        .atMost(RealCluster.PATIENCE)
        .until(cluster::awaitLeader, preferred::equals);
    cluster.nodes().forEach(node -> assertEquals(200, node.get("/health/issuing").status()));
  }
}
