package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
