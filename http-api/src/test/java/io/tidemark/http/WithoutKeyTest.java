package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.operate.StateReport;
import io.tidemark.node.operate.TenantReport;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a caller without a key gets while access is not enforced, on every route of the router. */
final class WithoutKeyTest extends SharedServer {

  private static final String TENANT = "hidden-tenant";
  private static final String IN_TENANT = "?tenant=" + TENANT;
  private static final String QUOTA = "987654321";
  private static final String REQUEST_ID = "request-of-another";

  /** What must not be shown. It is also what the walk asks for. */
  private final List<String> hidden =
      new ArrayList<>(
          List.of(TENANT, "hidden-bills", "hidden-order", "hidden-payment", "hidden-hook", QUOTA));

  private String root = "";

  @ParameterizedTest
  @CsvSource({"off,''", "report,''", "report,wrong"})
  void noRouteShowsAnotherTenantOrASecret(String mode, String key) throws Exception {
    fill(mode);
    String[] headers = key.isEmpty() ? new String[0] : new String[] {"X-API-Key", key};
    Set<String> leaks = new TreeSet<>();
    for (String route : AccessTest.ROUTES) {
      for (String target : targets(route)) {
        String shown = send(route, target, headers).body();
        // An error may repeat what was asked for.
        hidden.stream()
            .filter(each -> shown.contains(each) && !target.contains(each))
            .forEach(_ -> leaks.add(route));
      }
    }
    assertEquals(Set.of(), leaks);
  }

  /** These return the whole state, or text that this node's fakes don't produce. */
  @ParameterizedTest
  @ValueSource(strings = {"/v1/cluster/snapshot", "/v1/cluster/debug/", "/v1/cluster/members"})
  void theFirstRootKeyClosesBackupsDiagnosticsAndTheMembership(String prefix) throws Exception {
    List<String> routes =
        AccessTest.ROUTES.stream()
            .filter(route -> route.contains(" " + prefix))
            .filter(route -> !route.matches(".*}/(drain|undrain|snapshot)"))
            .toList();
    assertFalse(routes.isEmpty());
    for (String route : routes) {
      assertTrue(send(route, path(route, "n2")).status() != 401, route);
    }
    root = createRootKey();
    for (String route : routes) {
      assertProblem(send(route, path(route, "n2")), 401, "credentials_required");
      assertTrue(send(route, path(route, "n2"), "X-API-Key", root).status() != 401, route);
    }
  }

  @Test
  void aKeyOfTheDefaultTenantNeedsItsOwnPermissionForThem() throws Exception {
    fill("report");
    String issuer = createKey("issuer");
    assertProblem(server.get("/logs", "X-API-Key", issuer), 403, "not_allowed");
    assertFalse(server.get("/metrics", "X-API-Key", issuer).body().contains(TENANT));

    assertTrue(server.get("/logs", "X-API-Key", createKey("operator")).body().contains(REQUEST_ID));
    String monitor = createKey("monitor");
    assertTrue(server.get("/metrics", "X-API-Key", monitor).body().contains(TENANT));
    assertTrue(server.get("/v1/cluster/findings", "X-API-Key", monitor).body().contains(TENANT));
    assertTrue(server.get("/v1/events", "X-API-Key", createKey("auditor")).body().contains(TENANT));
  }

  @Test
  void theDefaultTenantAndMonitoringStayOpen() throws Exception {
    fill("report");
    createNamespace("orders", GAPLESS);
    ok(server.post("/generate", "{\"namespace\":\"orders\",\"ref\":\"a\"}"));
    ok(server.get("/v1/cluster"));
    assertShows("/v1/events", "namespace.created");
    assertShows("/metrics", "tenant=\"default\"");
    assertShows("/v1/cluster/findings", "Another tenant has nearly");
    assertEquals(
        List.of("issue", "read", "create", "manage", "audit", "keys", "monitor", "operate"),
        ok(server.get("/v1/caller")).findValuesAsString("permission"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://news.example", "http://127.0.0.1:1", "null"})
  void noRouteServesAForeignPage(String origin) throws Exception {
    createNamespace("orders", GAPLESS);
    int changes = server.node.changes().size();
    Set<String> served = new TreeSet<>();
    for (String route : AccessTest.ROUTES) {
      String path = path(route, "orders");
      if (!send(route, path, "Origin", origin).body().contains("cors_origins")) {
        served.add(route);
      }
      if (send(route, path, "Origin", origin, "X-API-Key", "wrong").status() != 401
          && !AccessTest.PUBLIC_ROUTES.contains(route)) {
        served.add(route);
      }
    }
    assertEquals(Set.of(), served);
    assertEquals(changes, server.node.changes().size());
  }

  @Test
  void noRouteServesAPageWhoseNameWasPointedAtTheNode() throws Exception {
    createNamespace("orders", GAPLESS);
    int changes = server.node.changes().size();
    for (String route : AccessTest.ROUTES) {
      if (!AccessTest.PUBLIC_ROUTES.contains(route)) {
        String line = route.replaceAll("\\{[^}]*}", "orders");
        assertEquals(403, statusByName(line, ""), route);
        assertEquals(401, statusByName(line, "X-API-Key: wrong\r\n"), route);
      }
    }
    assertEquals(changes, server.node.changes().size());
  }

  @Test
  void underAnUnknownNameTheConsoleLoadsAndWorksWithAKey() throws Exception {
    root = createRootKey();
    assertEquals(200, statusByName("GET /console/namespaces", ""));
    assertEquals(200, statusByName("POST /generate", "X-API-Key: " + root + "\r\n"));
    asRoot("PUT", "/v1/access", "{'mode':'enforce'}");
    assertEquals(401, statusByName("GET /v1/caller", ""));
  }

  /** Sends what a browser sends over plain HTTP for a page of {@code news.example}. */
  private static int statusByName(String line, String headers) throws Exception {
    String origin = line.startsWith("GET ") ? "" : "Origin: http://news.example\r\n";
    String response =
        server.raw(
            "%s HTTP/1.1\r\nHost: news.example\r\nAccept-Language: en\r\n%s%s\r\n"
                .formatted(line, origin, headers));
    return Integer.parseInt(response.substring(9, 12));
  }

  /** Gives another tenant data of each kind, and the default tenant a secret. */
  private void fill(String mode) throws Exception {
    root = createRootKey();
    asRoot("PUT", "/v1/access", "{'mode':'%s'}".formatted(mode));
    asRoot("PUT", "/v1/tenants/" + TENANT, "{'limits':{'ids_per_day':%s}}".formatted(QUOTA));
    asRoot("PUT", "/v1/namespaces/hidden-bills" + IN_TENANT, GAPLESS);
    asRoot("POST", "/generate" + IN_TENANT, "{'namespace':'hidden-bills','ref':'hidden-order'}");
    asRoot("PUT", "/v1/transactions/hidden-payment" + IN_TENANT, "{}");
    String hook = "{'url':'http://127.0.0.1:%d/undo'}".formatted(server.server.port());
    JsonNode key = asRoot("POST", "/v1/keys" + IN_TENANT, "{'grants':[{'role':'admin'}]}");
    hidden.addAll(
        List.of(
            root,
            key.required("id").asString(),
            asRoot("PUT", "/v1/destinations/hidden-hook" + IN_TENANT, hook)
                .required("secret")
                .asString(),
            asRoot("PUT", "/v1/destinations/own", hook).required("secret").asString()));
    asRoot("GET", "/v1/namespaces/hidden-bills/refs/hidden-order" + IN_TENANT, "");
    // A refusal is recorded, too.
    server.get("/v1/tenants", "X-API-Key", key.required("key").asString());

    TenantId tenant = new TenantId(TENANT);
    server.node.stateReport =
        new StateReport(
            server.node.serving().limits().get(),
            false,
            false,
            0,
            List.of(),
            List.of(),
            new TenantReport(
                List.of(new TenantReport.QuotaUse(tenant, TenantReport.Quota.NAMESPACES, 1, 1)),
                List.of(new TenantReport.KeyExpiry(tenant, InMemoryNode.START))));
  }

  private static void assertShows(String target, String text) throws Exception {
    String body = server.get(target).body();
    assertTrue(body.contains(text), body);
  }

  private String createKey(String role) throws Exception {
    return asRoot("POST", "/v1/keys", "{'grants':[{'role':'%s'}]}".formatted(role))
        .required("key")
        .asString();
  }

  private JsonNode asRoot(String method, String target, String body) throws Exception {
    return ok(
        server.send(
            method,
            target,
            BodyPublishers.ofString(body.replace('\'', '"')),
            "X-API-Key",
            root,
            "X-Request-Id",
            REQUEST_ID));
  }

  /**
   * Returns the requests to try. A read asks for each hidden thing, in its path or as a search. A
   * write doesn't, because the default tenant would then have something of that name.
   */
  private Set<String> targets(String route) {
    Set<String> targets = new TreeSet<>(Set.of(path(route, "x1"), path(route, "x1") + IN_TENANT));
    if (route.startsWith("GET ")) {
      List<String> names = new ArrayList<>(hidden);
      names.addAll(List.of(REQUEST_ID, "1"));
      JsonNode operation = Contract.DOCUMENT.path("paths").path(route.substring(4)).path("get");
      for (String name : names.stream().filter(each -> each.matches("[a-z0-9-]+")).toList()) {
        targets.add(path(route, name));
        for (JsonNode parameter : operation.path("parameters")) {
          if (parameter.path("in").asString().equals("query")) {
            targets.add(
                "%s?%s=%s".formatted(path(route, "x1"), parameter.path("name").asString(), name));
          }
        }
      }
    }
    return targets;
  }

  private static String path(String route, String variable) {
    return route.substring(route.indexOf(' ') + 1).replaceAll("\\{[^}]*}", variable);
  }

  private static Reply send(String route, String target, String... headers) throws Exception {
    String method = route.substring(0, route.indexOf(' '));
    return server.send(
        method,
        target,
        method.equals("GET") ? BodyPublishers.noBody() : BodyPublishers.ofString("{}"),
        headers);
  }
}
