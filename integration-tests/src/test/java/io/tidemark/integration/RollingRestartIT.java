package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * All nodes are restarted one at a time, by the command of the operator's guide. {@code
 * -Dtidemark.it.rolling=20} does it twenty times over.
 */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class RollingRestartIT {

  private static final int ROUNDS = Integer.getInteger("tidemark.it.rolling", 1);
  private static final double RESERVATION_GAP_MILLIS_MAX = 5_000;

  @AutoClose private final RealCluster cluster = RealCluster.started();

  @Test
  void aRollingRestartFailsNoRequest() throws Exception {
    cluster.putNamespaces();
    try (Supervisor supervisor = new Supervisor(cluster);
        BalancedLoad load =
            new BalancedLoad(cluster.nodes(), IdKind.UUID7, IdKind.SNOWFLAKE, IdKind.SEQUENCE);
        ReservationGaps gaps = new ReservationGaps(cluster)) {
      for (int round = 0; round < ROUNDS; round++) {
        supervisor.restartAll();
      }
      load.stop();
      Bounds.check(
          "rolling_restart_longest_reservation_gap",
          gaps.longestMillis(),
          RESERVATION_GAP_MILLIS_MAX);
      Measured.print("rolling_restart_requests", (double) load.served());
      assertEquals(List.of(), load.wrong());
      assertEquals(List.of(), load.failures());
    }
    for (RealNode node : cluster.nodes()) {
      assertTrue(
          node.cluster()
                  .path("members")
                  .get(cluster.nodes().indexOf(node))
                  .path("incarnation")
                  .asLong()
              > 3);
    }
  }
}
