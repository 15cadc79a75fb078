package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What {@code config-reader} and {@code config-writer} reach over HTTP. */
final class ConfigRolesTest extends SharedServer {

  private static final String ORDERS = "/v1/namespaces/orders?tenant=acme";
  private static final String RULE = "{\"kind\":\"sequence\",\"mode\":\"gapless\"}";

  @BeforeEach
  void createKeys() throws Exception {
    create("root", Role.ROOT);
    create("reader", Role.CONFIG_READER);
    create("writer", Role.CONFIG_WRITER);
    expect(201, send("writer", "PUT", "/v1/tenants/acme", "{}"));
    expect(201, send("writer", "PUT", ORDERS, RULE));
  }

  @Test
  void aReaderSeesEveryTenantsRulesAndOnlyTriesChanges() throws Exception {
    String change = "{\"description\":\"new\"}";
    Reply listed = send("reader", "GET", "/v1/namespaces?tenant=acme&search=ord", "");
    assertEquals("orders", listed.json().at("/namespaces/0/name").asString(), listed::body);

    expect(200, send("reader", "PATCH", ORDERS + "&dry_run=true", change));
    expect(200, send("reader", "PUT", ORDERS + "&dry_run=true", RULE));
    for (String query : List.of("", "&dry_run=false")) {
      assertProblem(send("reader", "PATCH", ORDERS + query, change), 403, "not_allowed");
    }
    expect(422, send("reader", "PATCH", ORDERS + "&dry_run=true&dry_run=false", change));
    assertProblem(send("reader", "PUT", "/v1/tenants/acme", "{}"), 403, "not_allowed");
    assertEquals("", send("reader", "GET", ORDERS, "").json().path("description").asString());

    expect(200, send("writer", "PATCH", ORDERS, change));
    assertEquals("new", send("reader", "GET", ORDERS, "").json().path("description").asString());
  }

  @Test
  void aWriterMovesNoMarkAndErasesNothingThroughARule() throws Exception {
    expect(200, send("root", "POST", "/generate?tenant=acme&namespace=orders&ref=a", ""));
    String shorter = "{\"retention\":\"1d\"}";

    assertProblem(send("writer", "PATCH", ORDERS, "{\"start\":\"99\"}"), 409, "rule_frozen");
    assertProblem(
        send("writer", "PATCH", ORDERS + "&immediate_retention=true", shorter), 403, "not_allowed");
    assertProblem(
        send("writer", "PUT", ORDERS, "{\"kind\":\"sequence\",\"never_issued\":true}"),
        403,
        "not_allowed");

    expect(201, send("root", "PUT", "/v1/tenants/gone", "{}"));
    expect(200, send("root", "DELETE", "/v1/tenants/gone", ""));
    assertProblem(send("writer", "PUT", "/v1/tenants/gone", "{}"), 403, "not_allowed");
    expect(200, send("root", "POST", "/v1/tenants/gone/undelete", ""));
  }

  @Test
  void aKeysOtherRolesStayInItsOwnTenantInEveryMode() throws Exception {
    create("both", Role.ADMIN, Role.CONFIG_READER);
    String issuer = "{\"tenant\":\"acme\",\"grants\":[{\"role\":\"issuer\"}]}";
    for (AccessMode mode : AccessMode.values()) {
      server.node.keys.setMode(mode);
      expect(200, send("both", "POST", "/generate", ""));
      expect(200, send("both", "GET", ORDERS, ""));
      for (Reply refused :
          List.of(
              send("both", "POST", "/generate?tenant=acme&namespace=orders&ref=a", ""),
              send("both", "GET", "/v1/namespaces/orders/documents?tenant=acme", ""),
              send("both", "GET", "/v1/keys?tenant=acme", ""),
              send("both", "PUT", ORDERS, RULE),
              send("both", "DELETE", ORDERS, ""),
              send("both", "POST", "/v1/keys", issuer))) {
        assertProblem(refused, 403, "not_allowed");
      }
      assertProblem(server.get("/v1/tenants"), 401, "credentials_required");
    }
  }

  @Test
  void nobodyGrantsTheseRolesWithoutHavingThem() throws Exception {
    create("admin", Role.ADMIN);
    create("both", Role.ADMIN, Role.CONFIG_READER);
    String reader = "{\"grants\":[{\"role\":\"config-reader\"}]}";

    expect(201, send("both", "POST", "/v1/keys", reader));
    expect(403, send("both", "POST", "/v1/keys", reader.replace("reader", "writer")));
    expect(403, send("admin", "POST", "/v1/keys", reader));
    expect(403, send("writer", "POST", "/v1/keys", reader));
    expect(403, send("root", "POST", "/v1/keys?tenant=acme", reader));
  }

  private static void create(String name, Role... roles) {
    server.node.keys.create(
        name, TenantId.DEFAULT, new Grants(Stream.of(roles).map(Grant::new).toList()));
  }

  private static Reply send(String key, String method, String path, String body) throws Exception {
    return server.send(method, path, BodyPublishers.ofString(body), "X-API-Key", key);
  }

  private static void expect(int status, Reply reply) {
    assertEquals(status, reply.status(), reply::body);
  }
}
