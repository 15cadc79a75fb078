package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertFaults;
import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grants;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Every writing route, including future ones, honours a guard as documented or refuses it. */
final class WriteGuardsTest extends SharedServer {

  private static final String KEY = "Idempotency-Key";

  /** For an object that exists, both conditions fail. */
  private static final Map<String, String> GUARDS =
      Map.of("If-Match", "\"999\"", "If-None-Match", "*", KEY, "k1");

  /** A valid body for each route that honours a guard. Its path names the object {@code x1}. */
  private static final Map<String, String> BODIES =
      Map.ofEntries(
          Map.entry("POST /generate", "{}"),
          Map.entry("POST /v1/generate", "{}"),
          Map.entry("POST /v1/transactions", "{}"),
          Map.entry("POST /v1/keys", "{\"grants\":[{\"role\":\"reader\"}]}"),
          Map.entry("PATCH /v1/keys/{id}", "{\"description\":\"x\"}"),
          Map.entry("POST /v1/keys/{id}/rotate", "{}"),
          Map.entry("POST /v1/namespaces/{name}/raise", "{\"to\":\"50\"}"),
          Map.entry("PUT /v1/tenants/{tenant}", "{}"),
          Map.entry("DELETE /v1/tenants/{tenant}", ""),
          Map.entry("PUT /v1/token-issuers/{issuer}", ConditionalAccessTest.tokenIssuer(2)),
          Map.entry("DELETE /v1/token-issuers/{issuer}", ""),
          Map.entry("PUT /v1/namespaces/{name}", "{\"kind\":\"sequence\",\"description\":\"x\"}"),
          Map.entry("PATCH /v1/namespaces/{name}", "{\"description\":\"x\"}"),
          Map.entry("DELETE /v1/namespaces/{name}", ""));

  private record Write(String route, JsonNode operation) {

    static List<Write> all() {
      List<Write> writes =
          AccessTest.ROUTES.stream()
              .filter(route -> !route.startsWith("GET "))
              .map(route -> route.replace("{+", "{"))
              .map(route -> new Write(route, operation(route.split(" ", 2))))
              .toList();
      assertTrue(writes.size() > 60, writes::toString);
      return writes;
    }

    private static JsonNode operation(String[] route) {
      JsonNode paths = Contract.DOCUMENT.path("paths");
      return paths.required(route[1]).required(route[0].toLowerCase(Locale.ROOT));
    }

    boolean honours(String header) {
      return operation.path("parameters").findValuesAsString("name").contains(header);
    }

    boolean isIdempotent() {
      return operation.required("x-idempotent").asBoolean();
    }

    Reply send(String body, String rootKey, String header, String value) throws Exception {
      String[] parts =
          route
              .replace("/keys/{id}", "/keys/" + NamedKeys.key("x1").id())
              .replaceAll("\\{[^}]*}", "x1")
              .split(" ", 2);
      return server.send(
          parts[0], parts[1], BodyPublishers.ofString(body), "X-API-Key", rootKey, header, value);
    }
  }

  @Test
  void aGuardThatARouteDoesNotDocumentIsRefused() throws Exception {
    String root = createRootKey();
    int changes = server.node.changes().size();
    for (Write write : Write.all()) {
      for (Map.Entry<String, String> guard : GUARDS.entrySet()) {
        String header = guard.getKey();
        if (!write.honours(header) && !(header.equals(KEY) && write.isIdempotent())) {
          assertRefused(write.send("{}", root, header, guard.getValue()), header);
        }
      }
      String dated = "If-Unmodified-Since";
      assertRefused(write.send("{}", root, dated, "Sat, 09 Jan 2027 12:00:00 GMT"), dated);
    }
    assertEquals(changes, server.node.changes().size(), "a refused request reached the node");
  }

  @Test
  void aGuardThatARouteDocumentsIsHonoured() throws Exception {
    createNamespace("x1", "{\"kind\":\"sequence\"}");
    server.node.keys.create("x1", TenantId.DEFAULT, Grants.NONE);
    String root = createRootKey();
    ok(server.put("/v1/tenants/x1", "{}", "X-API-Key", root));
    var issuer = BodyPublishers.ofString(ConditionalAccessTest.tokenIssuer(1));
    ok(server.send("PUT", "/v1/token-issuers/x1", issuer, "X-API-Key", root));
    for (Write write : Write.all()) {
      for (String header : GUARDS.keySet().stream().filter(write::honours).toList()) {
        String body = BODIES.get(write.route());
        assertNotNull(body, () -> "add a valid body for " + write.route());
        if (header.equals(KEY)) {
          String key = write.route().replace(' ', '-');
          ok(write.send(body, root, KEY, key));
          Reply retry = write.send(body, root, KEY, key);
          assertEquals("true", retry.header("Idempotent-Replayed"), write.route());
        } else {
          Reply reply = write.send(body, root, header, GUARDS.getOrDefault(header, ""));
          assertProblem(reply, 412, "precondition_failed");
        }
      }
    }
  }

  @Test
  void anIdempotentRouteAcceptsAKey() throws Exception {
    String root = createRootKey();
    for (Write write : Write.all().stream().filter(Write::isIdempotent).toList()) {
      // The guards are checked before the body, which keeps most routes from running.
      Reply reply = write.send("{", root, KEY, "k1");
      assertFalse(reply.body().contains(KEY), () -> write.route() + ": " + reply.body());
    }
  }

  private static void assertRefused(Reply reply, String header) {
    assertProblem(reply, 422, "request_invalid");
    assertFaults(reply, header);
  }
}
