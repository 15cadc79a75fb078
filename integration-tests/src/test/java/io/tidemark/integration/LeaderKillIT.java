package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** Killing the leader under load fails no request on the other nodes, and is reported. */
@ExtendWith(ClusterLogs.class)
final class LeaderKillIT {
  private static final double NEW_RESERVATIONS_MILLIS_MAX = 5_000;

  @AutoClose private final RealCluster cluster = RealCluster.started();

  @Test
  void survivorsFailNoRequestAndReserveAgainSoon() {
    cluster.putNamespaces();
    RealNode leader = cluster.awaitLeader();
    List<RealNode> survivors = cluster.others(leader);
    try (Load load = new Load()) {
      for (RealNode node : cluster.nodes()) {
        load.singles(node, IdKind.UUID7, 2);
        load.singles(node, IdKind.SNOWFLAKE, 2);
        load.singles(node, IdKind.SEQUENCE, 2);
      }
      load.start();
      cluster.nodes().forEach(node -> load.awaitMore(node, 5_000));

      load.expectDeath(leader);
      leader.kill();
      long killed = System.nanoTime();
      awaitReservation(survivors.get(0));
      Bounds.check(
          "reserving_after_leader_kill", Bounds.millisSince(killed), NEW_RESERVATIONS_MILLIS_MAX);
      survivors.forEach(node -> load.awaitMore(node, 5_000));
      load.stop();

      assertEquals(List.of(), load.violations());
      for (RealNode node : survivors) {
        Measured.print(
            "leader_kill_p999_%s_millis".formatted(node),
            load.of(node).latencies().millisAt(0.999));
        Measured.print(
            "leader_kill_max_%s_millis".formatted(node), load.of(node).latencies().millisAt(1));
        assertEquals(List.of(), load.of(node).failures(), node + " failed requests");
      }
    }
    cluster.start(leader);
    leader.awaitReady(RealCluster.PATIENCE);
    assertTrue(leader.generate(IdKind.SEQUENCE.one()).ok());

    awaitChange(survivors.get(0), "from", leader, "election");
    RealNode next = cluster.others(cluster.awaitLeader()).getFirst();
    cluster.transferLeadership(next);
    awaitChange(next, "to", next, "operator");
  }

  /** Waits for a change of leader in the audit log, and in the node's own log. */
  private static void awaitChange(RealNode node, String field, RealNode leader, String cause) {
    node.await(
        RealCluster.PATIENCE,
        "reporting a change of leader %s %s".formatted(field, leader),
        () ->
            node.get("/v1/events?action=leader.changed")
                .body()
                .lines()
                .map(JsonMapper.shared()::readTree)
                .filter(event -> event.path(field).asString("").equals(leader.name()))
                .filter(event -> event.path("cause").asString("").equals(cause))
                .map(event ->
                    "in term %s, cause: %s".formatted(event.path("term").asString(), cause))
                .anyMatch(node.logText()::contains));
  }

  /** Every ID in mode monotonic needs a leader that a majority confirmed after the request. */
  private static void awaitReservation(RealNode node) {
    Awaitility.await("a new reservation")
        .atMost(RealCluster.PATIENCE)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> node.generate(IdKind.MONOTONIC.one()).ok());
  }
}
