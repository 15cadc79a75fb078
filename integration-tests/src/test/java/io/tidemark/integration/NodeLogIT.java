package io.tidemark.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What nodes write into their logs at the default level. */
@ExtendWith(ClusterLogs.class)
@Tag("release")
final class NodeLogIT {

  @AutoClose private final RealCluster cluster = RealCluster.of(3);

  private static void awaitLine(RealNode node, String... parts) {
    Awaitility.await("%s in the log of %s".formatted(List.of(parts), node))
        .atMost(RealCluster.PATIENCE)
        .until(() ->
            node.logText()
                .lines()
                .anyMatch(line -> List.of(parts).stream().allMatch(line::contains)));
  }

  private static Answer call(RealNode node, String method, String path, String id, String body) {
    return node.call(method, path, Map.of("X-Request-Id", id), body);
  }

  @Test
  void changesAreAlwaysLoggedAndRequestsOnlyIfEnabled() {
    RealNode asked = cluster.node(0);
    RealNode talkative = cluster.node(1);
    talkative.variables().put("TIDEMARK_LOG_REQUESTS", "true");
    cluster.startAll();
    cluster.awaitAllReady();

    assertEquals(
        201, call(asked, "PUT", "/v1/namespaces/orders", "r-1", "{\"kind\":\"ulid\"}").status());
    assertEquals(200, call(asked, "DELETE", "/v1/namespaces/orders", "r-2", "").status());
    for (RealNode node : cluster.nodes()) {
      awaitLine(node, "namespace orders was created", "request=r-1");
      awaitLine(node, "namespace orders was deleted", "request=r-2");
    }
    assertEquals(200, call(asked, "POST", "/v1/cluster/members/n3/drain", "r-3", "{}").status());
    awaitLine(asked, "node n3 was drained, as requested", "request=r-3");
    awaitLine(cluster.node(2), "node n3 is drained");

    assertEquals(200, call(asked, "POST", "/generate", "unlogged-4", "{}").status());
    assertEquals(200, call(talkative, "POST", "/generate", "logged-5", "{}").status());
    awaitLine(talkative, "POST /generate 200", "logged-5");
    assertFalse(asked.logText().contains("unlogged-4"), "nothing is logged of what is issued");
  }

  @Test
  void aNodeReportsThatItsClockIsHoursOff() {
    FakeClocks clocks = FakeClocks.of(cluster);
    RealNode off = cluster.node(2);
    clocks.set(off, Duration.ofHours(5));
    cluster.startAll();
    awaitLine(off, "the clock of this machine says", "5 h 0 min ahead of the other voters'");
    cluster.awaitAllReady();
  }
}
