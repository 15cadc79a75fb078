package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two of three nodes are down. */
@ExtendWith(ClusterLogs.class)
@Tag("slow")
final class MinorityIT {
  private static final int HELD_MIN = 50;
  private static final int REFUSALS = 200;
  private static final double REFUSAL_MILLIS_MAX = 100;
  private static final String SMALL = "{\"namespace\":\"small\"}";

  @AutoClose private final RealCluster cluster = RealCluster.started();

  @Test
  void theLastNodeIssuesItsReservedIdsThenFailsFastAndRecovers() {
    cluster.put("small", "{\"kind\":\"sequence\",\"range_size_min\":100,\"range_size_max\":200}");
    RealNode alone = cluster.others(cluster.awaitLeader()).get(0);
    IdSet ids = new IdSet();
    for (int request = 0; request < HELD_MIN; request++) {
      assertTrue(take(alone, ids)); // The node reserves as many for the next ten seconds.
    }

    cluster.others(alone).forEach(RealNode::kill);
    int held = 0;
    while (take(alone, ids)) {
      held++;
    }
    Measured.print("minority_issued_from_holdings", held);
    assertTrue(held >= HELD_MIN, "only " + held + " were held");
    Awaitility.await("nobody leads")
        .atMost(RealCluster.PATIENCE)
        .until(() -> alone.cluster().path("leader").isNull());

    assertEquals(200, alone.get("/health/issuing").status(), "its confirmation still lasts");

    Latencies refusals = new Latencies();
    for (int i = 0; i < REFUSALS; i++) {
      long asked = System.nanoTime();
      Answer refusal = alone.generate(SMALL);
      refusals.add(System.nanoTime() - asked);
      assertRefused(refusal);
    }
    Measured.print("minority_refusal_max_millis", refusals.millisAt(1));
    Bounds.check("minority_refusal_p95", refusals.millisAt(0.95), REFUSAL_MILLIS_MAX);
    Awaitility.await("its time window has ended")
        .atMost(RealCluster.PATIENCE)
        .until(() -> alone.get("/health/readiness").status() == 503);
    Answer plain = alone.generate("{}");
    assertEquals(200, plain.status(), plain::toString);
    Answer decoded = alone.get("/v1/ids/" + plain.json().path("id").asString());
    assertTrue(
        decoded.ok() && decoded.body().contains('"' + alone.name() + '"'), decoded::toString);
    assertEquals(200, alone.get("/health/liveness").status());
    assertEquals(503, alone.get("/v1/namespaces/small").status(), "a linearizable read");
    assertEquals(200, alone.get("/v1/namespaces/small?consistency=local").status());

    cluster.others(alone).forEach(cluster::start);
    cluster.awaitAllReady();
    for (RealNode node : cluster.nodes()) {
      assertTrue(take(node, ids), node + " does not issue");
    }
  }

  /** Requests one ID; returns whether the node issued. */
  private static boolean take(RealNode node, IdSet ids) {
    Answer answer = node.generate(SMALL);
    if (!answer.ok()) {
      assertRefused(answer);
      return false;
    }
    String id = answer.json().path("id").asString();
    assertTrue(ids.add(0, Long.parseLong(id)), () -> id + " was issued before");
    return true;
  }

  private static void assertRefused(Answer answer) {
    assertEquals(503, answer.status(), answer::toString);
    assertTrue(answer.header("Content-Type").startsWith("application/problem+json"));
    assertTrue(Set.of("no_quorum", "range_exhausted").contains(answer.code()), answer::body);
    assertEquals("refused", answer.json().path("outcome").asString(), answer::body);
    assertTrue(answer.json().path("retryable").asBoolean(), answer::body);
    assertTrue(answer.header("Retry-After").matches("\\d+"), answer::toString);
  }
}
