package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic;
import io.tidemark.node.cluster.peer.RecentTraffic.Share;
import io.tidemark.node.cluster.peer.TrafficCounts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class BusiestTest extends SharedServer {
  private static final String PATH = "/v1/cluster/traffic/busiest";
  private static final String ME = "key:" + NamedKeys.key("me").id();
  private static final TrafficCounts UNNAMED = new TrafficCounts(0, 0, 0, 0, List.of(), null);

  private static NodeTraffic node(List<Share> namespaces, List<Share> principals) {
    return new NodeTraffic(
        "n", "voter", null, UNNAMED.with(new RecentTraffic(namespaces, principals)));
  }

  private static Share share(String tenant, String name, long requests) {
    return new Share(tenant, name, requests, requests, 0, requests, 0, 0);
  }

  @Test
  void theReportsOfAllNodesAreAddedUpAndCutToTwenty() throws Exception {
    server.node.traffic =
        List.of(
            node(
                IntStream.range(0, 30).mapToObj(i -> share("default", "n" + i, i + 1)).toList(),
                List.of()),
            node(List.of(new Share("default", "n0", 40, 400, 3, 30, 8, 16_000)), List.of()),
            new NodeTraffic("older", "voter", null, UNNAMED));

    JsonNode response = ok(server.get(PATH));
    assertEquals(2, response.path("nodes").asInt());
    assertEquals(20, response.path("busiest").size());
    assertEquals(
        """
        {"tenant":"default","namespace":"n0","requests":41,"ids":401,"failed":3,\
        "from_memory":31,"mean_wait_micros":2000}\
        """,
        response.path("busiest").get(0).toString());
    ProblemAssertions.assertProblem(server.get(PATH + "?by=ref"), 422, "request_invalid");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "default | ROOT     | *      | uuid7 invoices orders tickets | key:a token:corp:ann me"
            + " key:b",
        "default | OPERATOR | *      | uuid7 invoices orders tickets | key:a token:corp:ann me"
            + " key:b",
        "default | MONITOR  | *      | uuid7 invoices orders tickets | key:a token:corp me key:b",
        "default | ADMIN    | *      | tickets                       | key:b",
        "shop    | AUDITOR  | *      | uuid7 invoices orders         | key:a token:corp:ann me",
        "shop    | READER   | *      | invoices orders               | me",
        "shop    | ADMIN    | order* | orders                        | me",
      })
  void aCallerSeesOnlyTheNamesThatItMay(
      String tenant, Role role, String pattern, String namespaces, String principals)
      throws Exception {
    server.node.traffic =
        List.of(
            node(
                List.of(
                    share("shop", "kind:uuid7", 4),
                    share("shop", "invoices", 3),
                    share("shop", "orders", 2),
                    share("default", "tickets", 1)),
                List.of(
                    share("shop", "key:a", 4),
                    share("shop", "token:corp:ann", 3),
                    share("shop", ME, 2),
                    share("default", "key:b", 1))));
    Grant grant = new Grant(role, List.of(new NamePattern(pattern)));
    server.node.keys.create("me", new TenantId(tenant), new Grants(List.of(grant)));

    assertEquals(namespaces, names("namespace", "namespace", "kind"));
    assertEquals(principals, names("key", "description", "principal"));
  }

  private static String names(String by, String field, String otherwise) throws Exception {
    return ok(server.get(PATH + "?by=" + by, "X-API-Key", "me"))
        .path("busiest")
        .valueStream()
        .map(row -> row.path(row.has(field) ? field : otherwise).asString())
        .collect(Collectors.joining(" "));
  }
}
