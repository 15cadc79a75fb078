package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class LogsTest extends SharedServer {

  @Test
  void aRequestIsFoundByItsId() throws Exception {
    server.get("/v1/namespaces/nowhere", "X-Request-Id", "logs-test-1");
    server.post("/generate", "{\"count\":0}", "X-Request-Id", "logs-test-2");
    JsonNode first = new JsonMapper().readTree(server.get("/logs?request_id=logs-test-1").body());
    assertEquals("/v1/namespaces/nowhere", first.path("path").asString());
    assertEquals(404, first.path("status").asInt());
    assertTrue(first.path("micros").asLong() > 0);
    assertTrue(
        server.get("/logs?request_id=logs-test-2&status=4xx&since=5m").body().contains("422"));
    assertEquals("", server.get("/logs?request_id=logs-test-2&status=5xx").body());
  }

  @Test
  void aFailedRequestForIdsNamesItsKeyAndNamespace() throws Exception {
    server.node.keys.create("app", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ISSUER))));
    server.node.keys.create("ops", TenantId.DEFAULT, Grants.ROOT);
    server.post("/generate?namespace=nowhere", "", "X-API-Key", "app", "X-Request-Id", "logs-404");
    server.post("/generate", "{", "X-API-Key", "app", "X-Request-Id", "logs-400");

    String principal = "key:" + NamedKeys.key("app").id();
    assertEquals(
        principal + " default nowhere",
        RegisterServer.fields(
            ok(server.get("/logs?request_id=logs-404", "X-API-Key", "ops")),
            "principal tenant namespace"));
    assertEquals(
        principal,
        ok(server.get("/logs?request_id=logs-400", "X-API-Key", "ops"))
            .path("principal")
            .asString());
  }

  @Test
  void onlyASlowRequestForIdsIsKeptAndSaysWhereItWaited() throws Exception {
    createNamespace("slow-invoices", GAPLESS);
    server.node.waiting =
        () -> {
          for (long end = System.nanoTime() + 100_000_000; System.nanoTime() - end < 0; ) {
            LockSupport.parkNanos(end - System.nanoTime());
          }
        };
    ok(
        server.post(
            "/generate?namespace=slow-invoices&ref=secret-ref", "", "X-Request-Id", "logs-slow"));
    server.node.waiting = null;
    ok(server.post("/generate", ""));
    ok(server.post("/generate", "", "X-Request-Id", "logs-fast"));

    RunningServer.Reply found = server.get("/logs?slow=true&namespace=slow-invoices");
    JsonNode slow = ok(found);
    assertEquals("logs-slow 200", RegisterServer.fields(slow, "request_id status"));
    assertTrue(slow.at("/wait_micros/queue").asLong() >= 100_000, found::body);
    assertTrue(slow.path("wait_micros").has("log"), found::body);
    assertFalse(found.body().contains("secret-ref"), found::body);
    assertEquals("", server.get("/logs?request_id=logs-fast").body());
    assertTrue(
        server
            .get("/logs?request_id=logs-fast", "Accept", "text/html")
            .body()
            .contains("kept only if"));
  }

  @Test
  void aBrowserGetsAPageWithEscapedPaths() throws Exception {
    server.get("/v1/namespaces/%3Cscript%3E");
    String page = server.get("/logs", "Accept", "text/html,*/*;q=0.8").body();
    assertTrue(page.startsWith("<!doctype html>"), page);
    assertTrue(!page.contains("<script>"), page);
  }

  @Test
  void invalidFiltersAreRejected() throws Exception {
    assertProblem(server.get("/logs?status=9"), 422, "request_invalid");
    assertProblem(server.get("/logs?since=yesterday"), 422, "request_invalid");
  }
}
