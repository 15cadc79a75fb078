package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grants;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class TokensTest {

  private static RunningServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new RunningServer();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Reply create(String body) throws Exception {
    return server.send(
        "POST", "/v1/tokens", BodyPublishers.ofString(body), "Authorization", "Bearer k");
  }

  @Test
  void aKeyIsExchangedForATokenWithTheRequestedLifetime() throws Exception {
    Reply created = create("{\"expires_in\":\"2h\"}");
    assertEquals(201, created.status(), created::toString);
    assertEquals("token of k", created.json().path("token").asText());
    assertEquals("2026-12-18T14:00:00Z", created.json().path("expires_at").asText());
    assertEquals("2026-12-18T12:10:00Z", create("").json().path("expires_at").asText());
  }

  @Test
  void onlyTheTenantOfTheKeyMayBeNamed() throws Exception {
    assertEquals(201, createFor("default").status());
    assertProblem(createFor("acme"), 422, "request_invalid");
  }

  private static Reply createFor(String tenant) throws Exception {
    return server.send(
        "POST",
        "/v1/tokens?tenant=" + tenant,
        BodyPublishers.noBody(),
        "Authorization",
        "Bearer k");
  }

  @Test
  void aTokenRequiresAKeyAndIsValidForAtMostADay() throws Exception {
    assertProblem(server.post("/v1/tokens", "{}"), 401, "credentials_required");
    assertProblem(create("{\"expires_in\":\"25h\"}"), 422, "request_invalid");
    assertProblem(create("{\"expires_in\":\"10ms\"}"), 422, "request_invalid");
    assertProblem(create("{\"tenant\":\"acme\"}"), 422, "request_invalid");
  }

  @Test
  void thePublicKeysNeedNoCredential() throws Exception {
    server.node.admission.make("somebody", TenantId.DEFAULT, Grants.NONE);
    assertEquals(
        "{\"keys\":[" + FakeTokens.PUBLIC_KEY + "]}", server.get("/.well-known/jwks.json").body());
    server.node.reset();
  }

  private static Reply put(String body) throws Exception {
    return server.send("PUT", "/v1/token-issuers/corp", BodyPublishers.ofString(body));
  }

  @Test
  void anIssuerCanBeTrustedReadAndDeleted() throws Exception {
    Reply put =
        put(
            """
            {"issuer":"https://id.example.com","audience":"tidemark","algorithms":["ES256"],\
            "subjects":["repo:acme/*"],"grants":[{"role":"issuer"}],\
            "jwks":{"keys":[{"kty":"EC","kid":"k1","crv":"P-256","x":"a","y":"b","x5c":["..."]}]}}\
            """);
    assertEquals(200, put.status(), put::toString);
    assertEquals("k1", put.json().at("/jwks/keys/0/keys/0/kid").asText());
    assertEquals("a warning", put.json().at("/warnings/0").asText());
    Reply got = server.get("/v1/token-issuers/corp");
    assertEquals("a warning", got.json().at("/warnings/0").asText());
    assertEquals("repo:acme/*", got.json().at("/subjects/0").asText());
    assertEquals("issuer", got.json().at("/grants/0/role").asText());
    assertEquals(
        "corp", server.get("/v1/token-issuers").json().at("/token_issuers/0/name").asText());
    assertEquals(200, server.delete("/v1/token-issuers/corp").status());
    assertProblem(server.get("/v1/token-issuers/corp"), 404, "token_issuer_not_found");
  }

  @Test
  void allInvalidFieldsOfAnIssuerAreReported() throws Exception {
    Reply refused = put("{\"algorithms\":[\"none\",\"HS256\"],\"grants\":[{\"role\":\"root\"}]}");
    assertProblem(refused, 422, "request_invalid");
    Set<String> fields = new TreeSet<>();
    refused.json().path("errors").forEach(error -> fields.add(error.path("field").asText()));
    assertEquals(Set.of("issuer", "audience", "algorithms", "jwks_uri", "grants"), fields);
  }

  @Test
  void aPrivateKeyIsRejected() throws Exception {
    Reply refused =
        put(
            """
            {"issuer":"https://id.example.com","audience":"tidemark","algorithms":["ES256"],\
            "grants":[{"role":"issuer"}],"jwks":{"keys":[{"kty":"EC","x5t#S256":"a","d":"b"}]}}\
            """);
    assertProblem(refused, 422, "request_invalid");
    assertEquals(List.of("jwks.keys[0].d"), refused.json().findValuesAsText("field"));
  }

  @Test
  void theClientAddressThatAnIssuerSendsIsVerified() throws Exception {
    assertProblem(
        server.send(
            "POST",
            "/v1/tokens",
            BodyPublishers.noBody(),
            "Authorization",
            "Bearer k",
            "Tidemark-Client",
            "192.0.2.7 00"),
        503,
        "not_ready");
  }
}
