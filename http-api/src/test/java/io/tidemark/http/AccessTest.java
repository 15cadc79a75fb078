package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micronaut.context.ApplicationContext;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.UriRouteInfo;
import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.ApiKeyRecord.Lifetime;
import io.tidemark.core.access.ApiKeyRecord.Secrets;
import io.tidemark.core.access.ApiKeyRecord.Terms;
import io.tidemark.core.command.ProposalId;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import io.tidemark.node.cluster.peer.FakePeers;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Permission checks, and the routes for keys, tenants and the access mode. */
final class AccessTest extends SharedServer {

  private static final Grants NOTHING = Grants.NONE;
  private static final TenantId ACME = new TenantId("acme");

  /** The routes that need no credential, for load balancers and root key recovery. */
  static final Set<String> PUBLIC_ROUTES =
      Set.of(
          "GET /.well-known/jwks.json",
          "GET /docs",
          "GET /health",
          "GET /health/liveness",
          "GET /health/readiness",
          "GET /health/issuing",
          "GET /openapi.json",
          "GET /v1/access/proof",
          "POST /v1/access/root-key");

  /** The route that requires a valid key but no permission. */
  private static final String FOR_ANY_KEY = "POST /v1/tokens";

  private static Grants grants(Role role, String... namespaces) {
    return new Grants(
        List.of(
            new Grant(
                role,
                namespaces.length == 0
                    ? List.of(NamePattern.ANY)
                    : List.of(namespaces).stream().map(NamePattern::new).toList())));
  }

  private static Reply send(String method, String path, String key, String body) throws Exception {
    return server.send(
        method, path, BodyPublishers.ofString(body), "Authorization", "Bearer " + key);
  }

  /** Checks every registered route, so that a new one can't be forgotten. */
  @Test
  void everyNonPublicRouteRequiresAPermission() throws Exception {
    server.node.keys.create("nothing", TenantId.DEFAULT, NOTHING);
    Set<String> open = new TreeSet<>();
    assertTrue(ROUTES.size() > 35, ROUTES::toString);
    for (String route : ROUTES) {
      String method = route.substring(0, route.indexOf(' '));
      String path = route.substring(route.indexOf(' ') + 1).replaceAll("\\{[^}]*}", "x1");
      Reply anonymous = server.send(method, path, BodyPublishers.noBody());
      Reply forbidden = send(method, path, "nothing", "");
      Reply wrong = send(method, path, "wrong", "");
      if (route.equals(FOR_ANY_KEY)) {
        assertProblem(anonymous, 401, "credentials_required");
      } else if (route.equals("GET /v1/caller")) {
        assertProblem(anonymous, 401, "credentials_required");
        assertProblem(wrong, 401, "credentials_invalid");
        assertEquals("[]", forbidden.json().path("permissions").toString());
      } else if (anonymous.status() != 401) {
        open.add(route);
      } else {
        assertProblem(anonymous, 401, "credentials_required");
        assertProblem(forbidden, 403, "not_allowed");
        assertProblem(wrong, 401, "credentials_invalid");
        assertEquals("Bearer", anonymous.header("WWW-Authenticate"), route);
      }
    }
    assertEquals(new TreeSet<>(PUBLIC_ROUTES), open);
    assertTrue(server.node.changes().isEmpty(), "a rejected request reached the node");
  }

  /** All routes, in the form {@code GET /v1/keys/{id}}. */
  static final Set<String> ROUTES = routes();

  private static Set<String> routes() {
    try (ApplicationContext context = ApplicationContext.run()) {
      Set<String> routes =
          context
              .getBean(Router.class)
              .uriRoutes()
              .filter(route -> !route.getHttpMethodName().equals("HEAD"))
              .map(AccessTest::nameOf)
              .collect(Collectors.toCollection(TreeSet::new));
      // These routes are handled before the router.
      routes.add("POST /generate");
      routes.add("POST /v1/generate");
      return routes;
    }
  }

  private static String nameOf(UriRouteInfo<?, ?> route) {
    return "%s %s".formatted(route.getHttpMethodName(), route.getUriMatchTemplate().toPathString());
  }

  @Test
  void theRoleCounterCreatesOnlyPlainCountersThatAreMissing() throws Exception {
    server.node.keys.create("app", TenantId.DEFAULT, grants(Role.COUNTER, "chat.*"));
    String path = "/v1/namespaces/chat.1";
    String counter = "{\"kind\":\"sequence\",\"mode\":\"monotonic\",\"start\":\"21\"}";

    for (String rule :
        List.of(
            "{}",
            "{\"kind\":\"ulid\"}",
            "{\"kind\":\"sequence\",\"mode\":\"gapless\"}",
            "{\"kind\":\"sequence\",\"template\":\"A{seq}\"}",
            "{\"kind\":\"sequence\",\"retention\":\"1d\"}",
            "{\"kind\":\"sequence\",\"max\":null}",
            "{\"kind\":\"sequence\",\"never_issued\":true}")) {
      assertProblem(send("PUT", path, "app", rule), 403, "not_allowed");
    }
    assertProblem(send("PUT", "/v1/namespaces/other", "app", counter), 403, "not_allowed");
    assertEquals(201, send("PUT", path, "app", counter).status());
    assertProblem(send("PUT", path, "app", counter), 403, "not_allowed");
    // An issuer forwards a Redis client's creation in this way, and expects to lose a race.
    assertProblem(
        server.send(
            "PUT",
            path,
            BodyPublishers.ofString(counter),
            "Authorization",
            "Bearer app",
            "If-None-Match",
            "*"),
        412,
        "precondition_failed");
    server.node.delete("chat.1");
    assertProblem(send("PUT", path, "app", counter), 403, "not_allowed");
  }

  @Test
  void theCounterOfASeriesNeedsThePermissionToRead() throws Exception {
    createNamespace(
        "a", "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"{series}-{seq}\"}");
    server.node.keys.create("app", TenantId.DEFAULT, grants(Role.ISSUER));
    server.node.keys.create("reader", TenantId.DEFAULT, grants(Role.READER, "a"));
    String path = "/v1/namespaces/a/counter";

    assertTrue(ok(send("GET", path, "app", "")).required("high_water_mark").isNull());
    assertProblem(send("GET", path + "?series=A", "app", ""), 403, "not_allowed");
    assertEquals(
        "1", ok(send("GET", path + "?series=A", "reader", "")).path("high_water_mark").asString());
  }

  @Test
  void aSpellingNeedsPermissionOnItsFoldedName() throws Exception {
    server.node.keys.create("app", TenantId.DEFAULT, grants(Role.COUNTER, "chat.*"));
    server.node.keys.create("admin", TenantId.DEFAULT, grants(Role.ADMIN, "chat.*"));
    String counter = "{\"kind\":\"sequence\",\"mode\":\"monotonic\"}";

    for (String key : List.of("app", "admin")) {
      String path = "/v1/namespaces/chat." + key + "?spelling=";
      assertProblem(send("PUT", path + "Other", key, counter), 403, "not_allowed");
      assertEquals(201, send("PUT", path + "Chat:" + key, key, counter).status());
    }
  }

  @Test
  void aReaderLooksUpTheRefsThatItCanExport() throws Exception {
    server.node.keys.create("admin", TenantId.DEFAULT, grants(Role.ADMIN));
    server.node.keys.create("shop", TenantId.DEFAULT, grants(Role.ISSUER));
    server.node.keys.create("support", TenantId.DEFAULT, grants(Role.READER, "bills"));
    server.node.keys.create("other", TenantId.DEFAULT, grants(Role.READER, "orders"));
    String ref = "/v1/namespaces/bills/refs/ann";
    send("PUT", "/v1/namespaces/bills", "admin", "{\"kind\":\"sequence\",\"mode\":\"gapless\"}");
    send("POST", "/generate", "shop", "{\"namespace\":\"bills\",\"ref\":\"ann\"}");

    assertEquals("1", send("GET", ref, "support", "").json().path("id").asString());
    assertProblem(send("GET", ref, "other", ""), 403, "not_allowed");
    assertProblem(send("POST", ref + "/cancel", "support", "{}"), 403, "not_allowed");
    assertProblem(send("DELETE", ref, "support", ""), 403, "not_allowed");

    assertEquals(200, send("DELETE", ref, "admin", "").status());
    assertProblem(send("GET", ref, "support", ""), 404, "ref_not_found");
    assertEquals(200, send("GET", ref, "shop", "").status());
  }

  @Test
  void aKeyIsValidOnlyForTheNamespacesOfItsGrants() throws Exception {
    server.node.keys.create("shop", TenantId.DEFAULT, grants(Role.ADMIN, "orders*"));
    assertEquals(201, send("PUT", "/v1/namespaces/orders", "shop", "{}").status());
    assertEquals(200, send("GET", "/v1/namespaces/orders", "shop", "").status());
    assertProblem(send("PUT", "/v1/namespaces/refunds", "shop", "{}"), 403, "not_allowed");
    assertProblem(send("POST", "/v1/keys", "shop", "{}"), 403, "not_allowed");
    assertProblem(send("GET", "/v1/ids/7?namespace=refunds", "shop", ""), 403, "not_allowed");
    assertProblem(
        send("POST", "/v1/ids/decode", "shop", "{\"id\":\"7\",\"namespace\":\"refunds\"}"),
        403,
        "not_allowed");
  }

  /** The client sends the headers while its key is valid, and the body after the revocation. */
  @Test
  void aKeyRevokedBeforeTheBodyArrivesIsRejected() throws Exception {
    server.node.keys.create("other", TenantId.DEFAULT, grants(Role.READER));
    server.node.keys.create("shop", TenantId.DEFAULT, grants(Role.ISSUER));
    try (Socket socket = new Socket("127.0.0.1", server.server.port())) {
      socket.setSoTimeout(30_000);
      OutputStream out = socket.getOutputStream();
      String head =
          "POST /generate HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX-API-Key: shop\r\n";
      // The interim response shows that the headers were checked.
      out.write((head + "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n").getBytes(US_ASCII));
      BufferedReader in =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
      assertTrue(in.readLine().contains("100"));
      assertEquals("", in.readLine());
      server.node.keys.revoke("shop");
      out.write("{}".getBytes(US_ASCII));
      assertEquals("HTTP/1.1 401 Unauthorized", in.readLine());
    }
  }

  @Test
  void onlyARootKeyNamesAnotherTenant() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    server.node.keys.create("acme", ACME, grants(Role.ADMIN));
    ok(send("PUT", "/v1/namespaces/anvils", "acme", "{}"));
    assertTrue(send("GET", "/v1/namespaces?tenant=acme", "root", "").body().contains("anvils"));
    assertEquals(200, send("POST", "/generate?tenant=acme&namespace=anvils", "root", "").status());
    assertEquals(ACME, server.node.issued.remove().context().tenant());
    assertProblem(send("GET", "/v1/namespaces?tenant=default", "acme", ""), 403, "not_allowed");
    assertProblem(send("POST", "/generate?tenant=default", "acme", ""), 403, "not_allowed");
    assertProblem(send("GET", "/v1/namespaces?tenant=A+B", "root", ""), 422, "request_invalid");
  }

  @Test
  void readsOfAKeyOmitItsSecret() throws Exception {
    server.node.member().peers.upToDate(FakePeers.N1, FakePeers.N2);
    String root = createRootKey();
    Reply created =
        server.post(
            "/v1/keys",
            """
            {"description":"shop","grants":[{"role":"issuer","namespaces":["orders*"]}],\
            "networks":["10.1.0.0/16"],"limits":{"ids_per_second":"50"},"expires_in":"90d"}\
            """,
            "X-API-Key",
            root);
    assertEquals(201, created.status(), created::toString);
    String key = created.json().path("key").asString();
    String id = created.json().path("id").asString();
    assertTrue(key.startsWith("tmk_" + id + "_"), key);
    assertEquals("n1", created.json().path("in_force_on").path(0).asString());
    assertEquals("n3", created.json().path("still_holding").path(0).path("node").asString());

    Reply stored = server.get("/v1/keys/" + id, "X-API-Key", root);
    assertFalse(stored.body().contains(key.substring(21)), stored::body);
    assertEquals("2027-03-18T12:00:00Z", stored.json().path("expires_at").asString());
    assertEquals("orders*", stored.json().path("grants").at("/0/namespaces/0").asString());
    Reply listed = server.get("/v1/keys", "X-API-Key", root);
    List<String> ids = listed.json().findValuesAsString("id");
    assertTrue(ids.contains(id), listed::body);
    assertFalse(listed.body().contains(key.substring(21)), listed::body);
    assertEquals(
        ids.subList(0, 1),
        server.get("/v1/keys?limit=1", "X-API-Key", root).json().findValuesAsString("id"));
    String rotated =
        ok(send("POST", "/v1/keys/" + id + "/rotate", root, "{\"overlap\":\"24h\"}"))
            .path("key")
            .asString();
    assertTrue(rotated.startsWith("tmk_" + id + "_"), rotated);
    assertNotEquals(key, rotated);
    assertTrue(
        server.delete("/v1/keys/" + id, "X-API-Key", root).json().path("revoked").asBoolean());
    assertProblem(server.get("/v1/keys/" + id, "X-API-Key", root), 404, "key_not_found");
  }

  @Test
  void aKeyForAMissingNamespaceIsCreatedWithAWarning() throws Exception {
    Reply created =
        send(
            "POST",
            "/v1/keys",
            createRootKey(),
            """
            {"grants":[{"role":"issuer","namespaces":["default","invocies","later*"]}]}\
            """);
    assertEquals(201, created.status(), created::toString);
    assertEquals(
        "[\"namespace invocies does not exist; create it, or check the spelling\"]",
        created.json().path("warnings").toString());
  }

  @Test
  void allInvalidFieldsOfAKeyAreReported() throws Exception {
    Reply refused =
        server.post(
            "/v1/keys",
            """
            {"grants":[{"role":"boss"},{"role":"root","namespaces":["a"]},{"role":"reader",\
            "namespaces":["A b"]}],"networks":["10.1.2.3/16"],"expires_in":"soon","colour":1}\
            """);
    assertProblem(refused, 422, "request_invalid");
    Set<String> fields = new TreeSet<>();
    refused.json().path("errors").forEach(error -> fields.add(error.path("field").asString()));
    assertEquals(
        Set.of(
            "grants[0].role",
            "grants[1].namespaces",
            "grants[2].namespaces",
            "networks",
            "expires_in",
            "colour"),
        fields);
  }

  @Test
  void aTenantHasTheLimitsThatItWasGiven() throws Exception {
    String root = createRootKey();
    Reply created =
        server.send(
            "PUT",
            "/v1/tenants/acme",
            BodyPublishers.ofString(
                "{\"limits\":{\"ids_per_second\":\"1000\",\"ids_per_day\":1000000,\"namespaces\":100}}"),
            "X-API-Key",
            root);
    assertEquals(201, created.status(), created::toString);
    assertEquals(
        "{\"ids_per_second\":\"1000\",\"ids_per_day\":\"1000000\",\"namespaces\":100}",
        server.get("/v1/tenants/acme", "X-API-Key", root).json().path("limits").toString());
    assertEquals(2, server.get("/v1/tenants", "X-API-Key", root).json().path("tenants").size());
    assertTrue(
        server.delete("/v1/tenants/acme", "X-API-Key", root).json().path("deleted").asBoolean());
    assertProblem(
        server.send(
            "PUT",
            "/v1/tenants/acme",
            BodyPublishers.ofString("{\"limits\":{\"ids_per_second\":0}}"),
            "X-API-Key",
            root),
        422,
        "request_invalid");
  }

  @Test
  void theAccessModeCanBeReadAndChanged() throws Exception {
    String root = createRootKey();
    assertEquals("off", server.get("/v1/access", "X-API-Key", root).json().path("mode").asString());
    Reply changed =
        server.send(
            "PUT",
            "/v1/access",
            BodyPublishers.ofString("{\"mode\":\"report\"}"),
            "X-API-Key",
            root);
    assertEquals("report", changed.json().path("mode").asString(), changed::toString);
    ok(server.get("/v1/namespaces"));
    assertEquals(
        1, server.get("/v1/access", "X-API-Key", root).json().at("/denials/0/times").asInt());
    assertProblem(
        server.send("PUT", "/v1/access", BodyPublishers.ofString("{}"), "X-API-Key", root),
        422,
        "request_invalid");
    assertProblem(
        server.post("/v1/access/root-key", "{\"proof\":\"guessed\"}", "X-API-Key", root),
        401,
        "credentials_invalid");
  }

  @Test
  void aTenantsKeyWithAClusterWideRoleIsFlagged() throws Exception {
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);
    String body = "{\"grants\":[{\"role\":\"cluster-auditor\"}]}";
    assertFalse(send("POST", "/v1/keys", "root", body).json().has("warnings"));
    AccessKeyId id = storeOlderKey(Role.CLUSTER_AUDITOR);
    Reply flagged = send("GET", "/v1/keys/" + id + "?tenant=acme", "root", "");
    assertTrue(
        flagged
            .json()
            .at("/warnings/0")
            .asString()
            .startsWith("role cluster-auditor is cluster-wide"),
        flagged::body);
  }

  @Test
  void onlyAMonitorOfTheDefaultTenantScrapesOtherTenants() throws Exception {
    storeOlderKey(Role.MONITOR);
    server.node.keys.create("cluster", TenantId.DEFAULT, grants(Role.MONITOR));
    server.node.keys.create("miller", new TenantId("mill"), grants(Role.ISSUER));
    send("POST", "/generate", "miller", "");

    assertTrue(send("GET", "/metrics", "cluster", "").body().contains("tenant=\"mill\""));
    Reply limited = send("GET", "/metrics", "acme", "");
    assertEquals(200, limited.status());
    assertFalse(limited.body().contains("tenant=\"mill\""));
  }

  /** Gives the key "acme" a cluster-wide role, as only an earlier release could. */
  private AccessKeyId storeOlderKey(Role role) {
    server.node.keys.create("acme", ACME, NOTHING);
    ApiKeyText key = NamedKeys.key("acme");
    AccessKeyId id = key.id();
    ApiKeyRecord old =
        new ApiKeyRecord(
            id,
            ACME,
            new Terms("", grants(role), List.of(), 0),
            new Secrets(key.hash(), null, 0),
            new Lifetime(0, "", 0),
            0,
            ProposalId.NONE);
    server
        .node
        .member()
        .log
        .store()
        .writeOnly(tables -> tables.table(ApiKeyRecord.TABLE).put(id, old));
    return id;
  }

  @Test
  void aCallerLearnsItsEffectivePermissions() throws Exception {
    List<Grant> list = new ArrayList<>(grants(Role.ADMIN, "orders*", "refunds").list());
    list.addAll(grants(Role.ISSUER, "orders-eu", "tickets").list());
    list.addAll(grants(Role.READER).list());
    server.node.keys.create("shop", ACME, new Grants(list));

    assertEquals(
        """
        {"principal":"key:shop000000000000","name":"shop","tenant":"acme","access":"enforce","root":false,"permissions":[\
        {"permission":"issue","namespaces":["orders*","refunds","tickets"]},\
        {"permission":"read","namespaces":["*"]},\
        {"permission":"create","namespaces":["orders*","refunds"]},\
        {"permission":"manage","namespaces":["orders*","refunds"]}]}\
        """,
        send("GET", "/v1/caller", "shop", "").json().toString());
    assertProblem(send("GET", "/v1/caller?tenant=other", "shop", ""), 403, "not_allowed");
  }

  @Test
  void aRootKeyLearnsWhatItMayDoInAnotherTenant() throws Exception {
    server.node.keys.create("acme", ACME, NOTHING);
    server.node.keys.create("root", TenantId.DEFAULT, Grants.ROOT);

    JsonNode caller = send("GET", "/v1/caller?tenant=acme", "root", "").json();

    assertEquals("acme", caller.path("tenant").asString());
    assertTrue(caller.path("root").asBoolean());
    assertEquals(Permission.values().length, caller.path("permissions").size());
  }

  @Test
  void whileAccessIsOffAnAnonymousCallerHasEveryPermission() throws Exception {
    JsonNode caller = server.get("/v1/caller").json();

    assertTrue(caller.path("principal").isNull());
    assertEquals("off", caller.path("access").asString());
    assertFalse(caller.path("root").asBoolean());
    assertEquals(Permission.values().length, caller.path("permissions").size());
  }
}
