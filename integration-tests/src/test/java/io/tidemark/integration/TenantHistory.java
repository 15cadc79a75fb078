package io.tidemark.integration;

import static io.tidemark.integration.DocumentHistory.ok;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Map;
import java.util.TreeMap;

/** Creates and deletes tenants with dated documents, and checks later that they survive. */
final class TenantHistory {

  private static final String RULE =
      """
      {"kind":"sequence","mode":"gapless","template":"{date:yyyy}-{seq:6}","reset":"yearly",
       "zone":"UTC"}\
      """;

  private final Map<String, String> numbersOfActive = new TreeMap<>();
  private final Map<String, String> numbersOfDeleted = new TreeMap<>();

  /** Adds a tenant with an open transaction, and a deleted one. Each has a document. */
  void write(RealNode node, String name) {
    numbersOfActive.put(name, create(node, name));
    ok(
        node.put(
            "/v1/transactions/open?tenant=" + name,
            "{\"reserve\":[{\"namespace\":\"invoices\"}],\"ttl\":\"1h\"}"));

    String deleted = name + "-deleted";
    numbersOfDeleted.put(deleted, create(node, deleted));
    ok(node.call("DELETE", invoices(deleted), RealNode.showing(node.key()), null));
    ok(node.call("DELETE", "/v1/tenants/" + deleted, RealNode.showing(node.key()), null));
  }

  void verify(RealNode node) {
    numbersOfActive.forEach((tenant, number) -> assertEquals(number, storedNumber(node, tenant)));
    for (String tenant : numbersOfDeleted.keySet()) {
      assertEquals(404, node.get("/v1/tenants/" + tenant).status(), tenant);
    }
  }

  /** Suspends the active tenants and undeletes the others, which needs feature level 11. */
  void suspendAndUndelete(RealNode node) {
    for (String tenant : numbersOfActive.keySet()) {
      post(node, "/v1/tenants/%s/suspend".formatted(tenant));
      assertEquals("tenant_suspended", generate(node, tenant, "second").code());
      post(node, "/v1/transactions/open/commit?tenant=" + tenant);
    }
    numbersOfDeleted.forEach((tenant, number) -> {
      post(node, "/v1/tenants/%s/undelete".formatted(tenant));
      ok(node.put(invoices(tenant), RULE));
      assertEquals(number, storedNumber(node, tenant));
      assertNotEquals(number, ok(generate(node, tenant, "second")).required("id").asString());
    });
  }

  private static String create(RealNode node, String tenant) {
    ok(node.put("/v1/tenants/" + tenant, "{}"));
    ok(node.put(invoices(tenant), RULE));
    return ok(generate(node, tenant, "first")).required("id").asString();
  }

  private static Answer generate(RealNode node, String tenant, String ref) {
    String body = "{\"namespace\":\"invoices\",\"ref\":\"%s\"}".formatted(ref);
    return node.call("POST", "/generate?tenant=" + tenant, RealNode.showing(node.key()), body);
  }

  private static String storedNumber(RealNode node, String tenant) {
    return ok(node.get("/v1/namespaces/invoices/refs/first?tenant=" + tenant))
        .required("id")
        .asString();
  }

  private static void post(RealNode node, String path) {
    ok(node.call("POST", path, RealNode.showing(node.key()), "{}"));
  }

  private static String invoices(String tenant) {
    return "/v1/namespaces/invoices?tenant=" + tenant;
  }
}
