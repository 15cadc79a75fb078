package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.http.RunningServer.Reply;
import io.tidemark.http.edge.TrustedProxies;
import io.tidemark.node.config.Network;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The test's client plays a trusted proxy, whose one connection carries many clients' requests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BehindProxyTest {
  private static final String INSIDE = "192.0.2.7";
  private static final String OUTSIDE = "192.0.3.7";

  @AutoClose private RunningServer server;
  private String root;
  private String key;

  @BeforeAll
  void start() throws Exception {
    server =
        RunningServer.behind(new TrustedProxies(List.of(Network.parse("127.0.0.1").orElseThrow())));
    Path file = Path.of(server.get("/v1/access/proof").json().path("file").asString());
    String proof = "{\"proof\":\"%s\"}".formatted(Files.readString(file).strip());
    root = server.post("/v1/access/root-key", proof).json().path("key").asString();
    assertEquals(
        200, server.put("/v1/access", "{\"mode\":\"enforce\"}", "X-API-Key", root).status());
    key = keyFor("192.0.2.0/24");
  }

  private String keyFor(String network) throws Exception {
    String body = "{\"grants\":[{\"role\":\"admin\"}],\"networks\":[\"%s\"]}".formatted(network);
    Reply created = server.post("/v1/keys", body, "X-API-Key", root);
    assertEquals(201, created.status(), created::body);
    return created.json().path("key").asString();
  }

  private Reply post(String path, String credential, String client) throws Exception {
    return server.post(path, "", "X-API-Key", credential, "X-Forwarded-For", client);
  }

  @Test
  void aCachedDecisionDoesNotPassToTheNextClient() throws Exception {
    for (String client : List.of(INSIDE, INSIDE, INSIDE, INSIDE, OUTSIDE, OUTSIDE, INSIDE)) {
      assertEquals(client.equals(INSIDE) ? 200 : 401, post("/generate", key, client).status());
    }
  }

  @Test
  void aKeyForTheNetworkOfTheProxyAdmitsNoOutsider() throws Exception {
    assertProblem(post("/generate", keyFor("127.0.0.0/8"), OUTSIDE), 401, "credentials_invalid");
  }

  @Test
  void aTokenIsCreatedAndValidOnlyInTheNetworksOfItsKey() throws Exception {
    assertEquals(401, post("/v1/tokens", key, OUTSIDE).status());
    String token = post("/v1/tokens", key, INSIDE).json().path("token").asString();
    assertEquals(200, post("/generate", token, INSIDE).status());
    assertEquals(401, post("/generate", token, OUTSIDE).status());
  }

  @Test
  void anUnknownAddressIsInNoNetwork() throws Exception {
    Reply refused = post("/generate", keyFor("0.0.0.0/0"), "unknown");
    assertProblem(refused, 401, "credentials_invalid");
    assertTrue(refused.body().contains("X-Forwarded-For"), refused::body);
    assertEquals(200, post("/generate", root, "unknown").status());
  }

  @Test
  void theConnectionOfAProxyDoesNotBecomeATunnel() throws Exception {
    String response =
        server.raw(
            "GET /health/liveness HTTP/1.1|Host: a|Connection: Upgrade, HTTP2-Settings|Upgrade: h2c|HTTP2-Settings: AAMAAABk||"
                .replace("|", "\r\n"));
    assertTrue(response.startsWith("HTTP/1.1 200"), response);
  }
}
