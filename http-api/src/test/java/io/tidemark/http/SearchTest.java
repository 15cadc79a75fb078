package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.operate.search.SearchService;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class SearchTest extends SharedServer {

  @Test
  void aDocumentComesWithItsNamespacePrincipalAndWholeEvents() throws Exception {
    createNamespace(
        "invoices",
        "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"INV-{seq}\",\"start\":7}");
    server.node.keys.create("shop", TenantId.DEFAULT, Grants.ROOT);
    String[] shop = {"X-API-Key", "shop"};
    String ref = "order-1";
    ok(server.post("/generate?namespace=invoices&ref=" + ref, "", shop));
    ok(server.post("/v1/namespaces/invoices/refs/" + ref + "/cancel", "", shop));
    JsonNode result = ok(server.get("/v1/search?q=+" + ref + "+", shop));
    assertEquals(
        List.of(ref, "true", "document", "invoices", "key:" + NamedKeys.key("shop").id(), "INV-7"),
        Stream.of(
                "/query",
                "/complete",
                "/matches/0/type",
                "/matches/0/namespace",
                "/matches/0/by",
                "/matches/0/document/id")
            .map(path -> result.at(path).asString())
            .toList());
    JsonNode cancelled = ok(server.get("/v1/events?action=document.cancelled", shop));
    assertTrue(result.path("events").valueStream().anyMatch(cancelled::equals), result::toString);
    assertEquals(
        "#/components/schemas/Event",
        Contract.DOCUMENT
            .at("/components/schemas/SearchResult/properties/events/items/$ref")
            .asString());
  }

  @Test
  void aResultWithTooManyMatchesIsIncomplete() throws Exception {
    for (int i = 0; i <= SearchService.MATCHES_MAX; i++) {
      ok(server.put("/v1/transactions/t" + i, "{\"ref\":\"order-1\"}"));
    }
    JsonNode result = ok(server.get("/v1/search?q=order-1"));
    assertEquals("false", result.path("complete").asString());
    assertEquals(SearchService.MATCHES_MAX, result.path("matches").size());
  }

  @Test
  void everyRoleMaySearchButOnlyOperatorsFindLoggedRequests() throws Exception {
    server.get("/v1/namespaces", "X-Request-Id", "search-test-1");
    for (Role role : Role.values()) {
      server.node.keys.create(role.word(), TenantId.DEFAULT, new Grants(List.of(new Grant(role))));
      RunningServer.Reply reply =
          server.get("/v1/search?q=%22search-test-1%22", "Authorization", "Bearer " + role.word());
      assertEquals(200, reply.status(), reply::body);
      assertEquals(
          role.permissions().contains(Permission.OPERATE) ? "/v1/namespaces" : "",
          reply.json().at("/matches/0/request/path").asString(),
          role::word);
    }
  }

  @Test
  void theTextStaysOutOfTheRecentRequests() throws Exception {
    server.get("/v1/search?q=ann-example", "X-Request-Id", "search-test-2");

    assertEquals(
        "/v1/search",
        ApiJson.MAPPER
            .readTree(server.get("/logs?request_id=search-test-2").body())
            .path("path")
            .asString());
  }

  @Test
  void aMissingOrOverlongTextIsRefused() throws Exception {
    for (String query : List.of("", "q=", "q=+", "q=" + "a".repeat(513), "q=a&namespace=A+B")) {
      assertProblem(server.get("/v1/search?" + query), 422, "request_invalid");
    }
  }

  @Test
  void aPastedKeyIsNotEchoed() throws Exception {
    String publicPart = ApiKeyText.PREFIX + "8pw2mfk3q4t6dn7a_";
    RunningServer.Reply reply = server.get("/v1/search?q=" + publicPart + "a".repeat(32));

    assertEquals(publicPart + "(hidden)", reply.json().path("query").asString());
  }

  @Test
  void anIdComesWithItsReading() throws Exception {
    String id = ok(server.post("/generate?format=uuid4", "")).path("id").asString();
    JsonNode match = ok(server.get("/v1/search?q=" + id)).at("/matches/0");
    assertEquals("id", match.path("type").asString());
    assertEquals("uuid4", match.at("/reading/kind").asString());
  }
}
