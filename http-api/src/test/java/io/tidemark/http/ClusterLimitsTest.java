package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

final class ClusterLimitsTest extends SharedServer {

  private static final String PATH = "/v1/cluster/limits";

  private Reply patch(String body) throws Exception {
    return server.send(
        "PATCH",
        PATH,
        BodyPublishers.ofString(body),
        "Content-Type",
        "application/merge-patch+json");
  }

  @Test
  void limitsAreShownWithTheirUseAndChangedSingly() throws Exception {
    createNamespace("invoices", GAPLESS);
    ok(server.post("/generate?namespace=invoices&ref=a", ""));
    for (int i = 0; i < 2; i++) {
      ok(server.put("/v1/transactions/t" + i, "{}"));
    }
    for (int i = 0; i < 3; i++) {
      ok(server.post("/generate", "", "Idempotency-Key", "k" + i));
    }
    ok(patch("{\"documents\":10,\"transactions\":20,\"idempotency_records\":30}"));
    assertEquals(
        "{\"documents\":{\"used\":1,\"limit\":10},\"transactions\":{\"used\":2,\"limit\":20},"
            + "\"idempotency_records\":{\"used\":3,\"limit\":30},\"second_spellings\":true}",
        ((ObjectNode) server.get(PATH).json()).remove(List.of("tenants", "tables")).toString());
    assertEquals(200, patch("{\"documents\":5000000000,\"idempotency_records\":7}").status());
    assertEquals(
        List.of("5000000000", "20", "7"),
        server.get(PATH).json().findValuesAsString("limit").subList(0, 3));
    for (String invalid :
        List.of("{\"documents\":0}", "{\"transactions\":1000000000001}", "{\"refs\":5}")) {
      assertProblem(patch(invalid), 422, "request_invalid");
    }
    assertProblem(patch("{\"second_spellings\":false}"), 422, "request_invalid");
    assertEquals(200, patch("{\"second_spellings\":true}").status());
  }

  @Test
  void cappedTablesAreListedButNotIndexesOrSettings() throws Exception {
    JsonNode limits = server.get(PATH).json();
    assertEquals(100_000, limits.at("/tenants/limit").asLong());
    assertEquals(200_000, limits.at("/tables/destinations/limit").asLong());
    assertEquals(800_000, limits.at("/tables/open_dates/limit").asLong());
    for (String table : List.of("refs", "lease_ends", "access")) {
      assertFalse(limits.path("tables").has(table), table);
    }
  }
}
