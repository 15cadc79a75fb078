package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.tools.FreePorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The shipped alerts stay quiet on a healthy cluster. Needs {@code prometheus} on the path. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class QuietAlertsIT {

  private static final String FIRED = "count_over_time(ALERTS{alertstate='firing'}[1h])";

  /** Longer than the minute for which most rules look back. */
  private static final Duration STEADY = Duration.ofSeconds(90);

  @AutoClose private final RealCluster cluster = RealCluster.of(3);

  @Test
  void ordinaryWorkloadsAndARollingRestartFireNothing() throws IOException {
    int firstRedisPort = FreePorts.row(3);
    for (int i = 0; i < 3; i++) {
      cluster.node(i).flags().addAll(List.of("--redis", "127.0.0.1:" + (firstRedisPort + i)));
    }
    cluster.startAll();
    cluster.awaitAllReady();

    try (LocalPrometheus prometheus = new LocalPrometheus(cluster);
        OrdinaryLoad load = new OrdinaryLoad(cluster, firstRedisPort);
        Supervisor supervisor = new Supervisor(cluster)) {
      Awaitility.await().atMost(RealCluster.PATIENCE).until(() -> load.served() > 3_000);
      supervisor.restartAll();
      Awaitility.await()
          .during(STEADY)
          .atMost(STEADY.multipliedBy(2))
          .pollInterval(Duration.ofSeconds(5))
          .failFast(() -> assertEquals(List.of(), prometheus.query(FIRED)))
          .until(() -> prometheus.query(FIRED).isEmpty());
      // An alert that stays pending would fire under a longer load.
      Awaitility.await()
          .atMost(RealCluster.PATIENCE)
          .untilAsserted(() -> assertEquals(List.of(), prometheus.query("ALERTS")));

      assertEquals(List.of(), prometheus.query(FIRED));
      assertEquals(List.of(), prometheus.ruleErrors());
      assertEquals(Set.of(), load.failures());
      assertFalse(prometheus.query("tidemark_buffer_misses_total").isEmpty());
      Measured.print("quiet_alerts_requests", (double) load.served());
    }
  }
}
