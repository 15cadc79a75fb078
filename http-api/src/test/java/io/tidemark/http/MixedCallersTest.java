package io.tidemark.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Callers who send the same request on one connection, as behind a load balancer. */
final class MixedCallersTest extends RegisterServer {
  private static final String SERVED = "acme";
  private static final String INVALID = "credentials_invalid";

  private String root;
  private JsonNode key;
  private String token;
  private String otherKey;

  @BeforeEach
  void serveTwoTenants() throws Exception {
    root = createRootKey();
    key = createTenant("acme", "1h");
    otherKey = fields(createTenant("other", "24h"), "key");
    token = fields(ok(post("/v1/tokens", "{'expires_in':'10m'}", fields(key, "key"))), "token");
    for (int i = 0; i < 12; i++) { // Enough for the connection to stop caching every request.
      assertOutcomes(SERVED, SERVED);
    }
  }

  @Test
  void aRevokedKeyAndItsTokenAreRefusedAtOnce() throws Exception {
    ok(server.delete("/v1/keys/%s?tenant=acme".formatted(fields(key, "id")), "X-API-Key", root));
    assertOutcomes(INVALID, INVALID);
  }

  @Test
  void aTokenAndItsKeyExpireSeparately() throws Exception {
    server.node.real().advance(Duration.ofMinutes(30));
    assertOutcomes(SERVED, INVALID);
    server.node.real().advance(Duration.ofMinutes(31));
    assertOutcomes(INVALID, INVALID);
  }

  @Test
  void aSuspendedTenantIsRefusedUntilItIsResumed() throws Exception {
    ok(post("/v1/tenants/acme/suspend", "", root));
    assertOutcomes("tenant_suspended", "tenant_suspended");
    ok(post("/v1/tenants/acme/resume", "", root));
    assertOutcomes(SERVED, SERVED);
  }

  /** Returns the key of a new tenant, whose IDs begin with its name. */
  private JsonNode createTenant(String name, String keyLifetime) throws Exception {
    ok(server.put("/v1/tenants/" + name, "{}", "X-API-Key", root));
    String rule = json("{'kind':'sequence','template':'%s-{seq}'}".formatted(name));
    ok(server.put("/v1/namespaces/orders?tenant=" + name, rule, "X-API-Key", root));
    String terms = "{'grants':[{'role':'issuer'}],'expires_in':'%s'}".formatted(keyLifetime);
    return ok(post("/v1/keys?tenant=" + name, terms, root));
  }

  private void assertOutcomes(String ofKey, String ofToken) throws Exception {
    assertEquals(
        List.of(ofKey, "other", ofToken),
        List.of(outcome(fields(key, "key")), outcome(otherKey), outcome(token)));
  }

  /** Returns the tenant that issued an ID, or the error code. */
  private static String outcome(String credential) throws Exception {
    RunningServer.Reply reply = post("/generate", "{'namespace':'orders'}", credential);
    return reply.status() == 200 ? id(reply).replaceFirst("-\\d+", "") : reply.code();
  }

  private static RunningServer.Reply post(String path, String body, String credential)
      throws Exception {
    return server.post(path, json(body), "Authorization", "Bearer " + credential);
  }
}
