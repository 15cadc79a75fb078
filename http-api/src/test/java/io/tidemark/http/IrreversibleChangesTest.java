package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A change that can't be undone says so, and its dry run leaves nothing behind. */
final class IrreversibleChangesTest extends RegisterServer {

  private String[] asRoot = {};

  @BeforeEach
  void createRoot() throws Exception {
    asRoot = new String[] {"X-API-Key", createRootKey()};
  }

  private JsonNode send(String method, String path, String body) throws Exception {
    return ok(
        method.equals("POST")
            ? server.post(path, json(body), asRoot)
            : server.delete(path, asRoot));
  }

  /**
   * Returns the response of the dry run.
   *
   * @param shownAt a read that shows the change
   */
  private JsonNode assertTriedAndMade(String method, String path, String body, String shownAt)
      throws Exception {
    JsonNode before = ok(server.get(shownAt, asRoot));

    assertEquals("true", fields(send(method, path + "?dry_run=1", body), "dry_run"));
    JsonNode tried = send(method, path + "?dry_run=true", body);
    assertEquals("true", fields(tried, "dry_run"));
    assertEquals(before, ok(server.get(shownAt, asRoot)));

    JsonNode made = send(method, path, body);
    assertFalse(made.has("dry_run"));
    assertEquals(fields(tried, "irreversible"), fields(made, "irreversible"));
    for (String field : List.of("state", "reason", "cancelled_by")) {
      assertEquals(made.path(field), tried.path(field), field);
    }
    assertNotEquals(before, server.get(shownAt, asRoot).json());
    return tried;
  }

  @Test
  void documentsAreCancelledAndErased() throws Exception {
    gapless("a", "A-{seq}");
    ok(generate("a", "ref=r1"));
    ok(generate("a", "ref=r2"));
    String path = "/v1/namespaces/a/";

    assertTriedAndMade("POST", path + "refs/r1/cancel", "{}", path + "documents");
    assertTriedAndMade(
        "POST", path + "documents/cancel", "{'id':'A-2','reason':'typo'}", path + "documents");
    assertTriedAndMade("DELETE", path + "refs/r1", "", path + "documents");
  }

  @Test
  void aDryRunDoesNotShowTheRegisterToAKeyThatMayOnlyIssue() throws Exception {
    gapless("a", "A-{seq}");
    ok(generate("a", "ref=r"));
    String key = fields(send("POST", "/v1/keys", "{'grants':[{'role':'issuer'}]}"), "key");
    ok(server.put("/v1/access", json("{'mode':'enforce'}"), asRoot));
    String path = "/v1/namespaces/a/documents/cancel";

    assertEquals(
        403, server.post(path + "?dry_run=true", json("{'id':'A-1'}"), "X-API-Key", key).status());
    ok(server.post(path, json("{'id':'A-1'}"), "X-API-Key", key));
  }

  @Test
  void transactionsAreVoidedAndCancelled() throws Exception {
    gapless("a", "A-{seq}");
    ok(open("open", "{'namespace':'a'}"));
    ok(open("paid", "{'namespace':'a'}"));
    ok(commit("paid"));

    assertEquals(409, server.post("/v1/transactions/paid/void?dry_run=true", "").status());
    assertTriedAndMade("POST", "/v1/transactions/open/void", "{}", "/v1/transactions");
    assertTriedAndMade("POST", "/v1/transactions/paid/cancel", "{}", "/v1/transactions");
  }

  @Test
  void keysAreRotatedAndRevoked() throws Exception {
    String path =
        "/v1/keys/" + fields(send("POST", "/v1/keys", "{'grants':[{'role':'issuer'}]}"), "id");

    assertFalse(assertTriedAndMade("POST", path + "/rotate", "{'overlap':'1h'}", path).has("key"));
    assertTriedAndMade("DELETE", path, "", path);
  }

  @Test
  void aTenantReturnsItsFormerQuotasAndIsDeleted() throws Exception {
    String path = "/v1/tenants/acme";
    JsonNode limits =
        ok(server.put(path, json("{'limits':{'namespaces':5}}"), asRoot)).path("limits");

    assertEquals(
        limits, ok(server.put(path, json("{'limits':null}"), asRoot)).path("previous_limits"));
    assertTriedAndMade("DELETE", path, "", path);
  }
}
