package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.service.request.JobThread;
import io.tidemark.node.service.request.Turns;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A request about one item never waits behind bulk work. Here, that work never ends. */
final class BulkWorkTest {

  /** Every other route, including future ones, is about one item. */
  private static final Set<String> BULK =
      Set.of(
          "GET /logs",
          "GET /v1/compensations",
          "GET /v1/definitions",
          "GET /v1/destinations",
          "GET /v1/events",
          "GET /v1/keys",
          "GET /v1/namespaces",
          "GET /v1/namespaces/{name}/documents",
          "GET /v1/namespaces/{name}/gaps",
          "GET /v1/namespaces/{name}/hold",
          "GET /v1/namespaces/{name}/periods",
          "GET /v1/namespaces/{name}/series",
          "GET /v1/search",
          "GET /v1/tenants",
          "GET /v1/token-issuers",
          "GET /v1/transactions",
          "GET /v1/usage",
          "POST /v1/cluster/resume",
          "POST /v1/namespaces/{name}/documents/import",
          "POST /v1/namespaces/{name}/documents/import-file",
          "POST /v1/namespaces/{name}/documents/reconcile",
          "POST /v1/namespaces/{name}/gaps/explain",
          "POST /v1/namespaces/{name}/resume");

  private static final String INVOICE = "{\"namespace\":\"x1\",\"ref\":\"x1\"}";
  private static final String RESERVATION = "{\"reserve\":[{\"namespace\":\"x1\"}]}";
  private static final Map<String, String> BODIES =
      Map.of(
          "POST /generate",
          INVOICE,
          "POST /v1/ids/decode",
          "{\"id\":\"1\"}",
          "PUT /v1/namespaces/{name}",
          SharedServer.GAPLESS,
          "PATCH /v1/namespaces/{name}",
          "{\"description\":\"invoices\"}",
          "PUT /v1/transactions/{id}",
          RESERVATION);

  @AutoClose private final RunningServer server = new RunningServer();
  private final CompletableFuture<Boolean> end = new CompletableFuture<>();

  BulkWorkTest() throws Exception {}

  @AfterEach
  void endJobs() {
    end.complete(true);
  }

  private void occupy(JobThread thread) {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    Thread.startVirtualThread(() -> thread.runOwn(() -> begun.complete(true) && end.join()));
    begun.join();
  }

  @Test
  void everyRouteAboutOneItemRespondsWhileBulkWorkHasEveryTurn() throws Exception {
    SharedServer.ok(server.put("/v1/namespaces/x1", SharedServer.GAPLESS));
    SharedServer.ok(server.post("/generate", INVOICE));
    SharedServer.ok(server.put("/v1/transactions/x1", RESERVATION));
    for (int i = 0; i < Turns.ON_CPU; i++) {
      assertTrue(server.node.load().turns().take("bulk", false) != null);
    }
    occupy(server.node.real().load().scans());
    occupy(server.node.load().uploads());
    assertTrue(AccessTest.ROUTES.containsAll(BULK));
    assertTrue(isOverloaded(server.get("/v1/namespaces")), "bulk work must wait");

    Set<String> items = new TreeSet<>(AccessTest.ROUTES);
    items.removeAll(BULK);
    List<String> waited = new ArrayList<>();
    // Reads come first and deletions last, so that most routes find their item.
    for (String method : List.of("GET", "PUT", "PATCH", "POST", "DELETE")) {
      for (String route : List.copyOf(items).reversed()) {
        if (route.startsWith(method + " ") && items.remove(route)) {
          String path = route.substring(method.length() + 1).replaceAll("\\{[^}]*}", "x1");
          var body = BodyPublishers.ofString(BODIES.getOrDefault(route, ""));
          if (isOverloaded(server.send(method, path, body))) {
            waited.add(route);
          }
        }
      }
    }
    assertEquals(Set.of(), items);
    assertEquals(List.of(), waited);
  }

  private static boolean isOverloaded(Reply reply) {
    return reply.status() == 503 && reply.json().path("code").asString().equals("overloaded");
  }
}
