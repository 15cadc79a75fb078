package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.access.ApiKeyText;
import io.tidemark.core.access.TokenIssuerRecord;
import io.tidemark.http.RunningServer.Reply;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TokensTest extends SharedServer {

  private String root;

  private Reply create(String body) throws Exception {
    return server.send(
        "POST", "/v1/tokens", BodyPublishers.ofString(body), "Authorization", "Bearer " + root);
  }

  @BeforeEach
  void createKey() throws Exception {
    root = createRootKey();
  }

  @Test
  void aKeyIsExchangedForATokenWithTheRequestedLifetime() throws Exception {
    Reply created = create("{\"expires_in\":\"2h\"}");
    assertEquals(201, created.status(), created::toString);
    String token = created.json().path("token").asString();
    assertEquals(
        "key:" + ApiKeyText.parse(root).orElseThrow().id(),
        ok(server.get("/v1/caller", "Authorization", "Bearer " + token))
            .path("principal")
            .asString());
    assertEquals("2026-12-18T14:00:00Z", created.json().path("expires_at").asString());
    assertEquals("2026-12-18T12:10:00Z", create("").json().path("expires_at").asString());
  }

  @Test
  void onlyTheTenantOfTheKeyMayBeNamed() throws Exception {
    assertEquals(201, createFor("default").status());
    assertProblem(createFor("acme"), 422, "request_invalid");
  }

  private Reply createFor(String tenant) throws Exception {
    return server.send(
        "POST",
        "/v1/tokens?tenant=" + tenant,
        BodyPublishers.noBody(),
        "Authorization",
        "Bearer " + root);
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
    ok(server.put("/v1/access", "{\"mode\":\"enforce\"}", "X-API-Key", root));
    SignedJWT token = SignedJWT.parse(ok(create("")).path("token").asString());
    JWKSet keys = JWKSet.parse(server.get("/.well-known/jwks.json").body());
    assertFalse(keys.getKeyByKeyId(token.getHeader().getKeyID()).isPrivate());
  }

  private Reply put(String body) throws Exception {
    return server.send(
        "PUT", "/v1/token-issuers/corp", BodyPublishers.ofString(body), "X-API-Key", root);
  }

  @Test
  void anIssuerCanBeTrustedReadAndDeleted() throws Exception {
    // One key too many causes a warning. Members that are not needed are accepted.
    List<JWK> keys = new ArrayList<>();
    for (int i = 0; i <= TokenIssuerRecord.KEYS_MAX; i++) {
      keys.add(new ECKeyGenerator(Curve.P_256).keyID("k" + i).generate());
    }
    Reply put =
        put(
            """
            {"issuer":"https://id.example.com","audience":"tidemark","algorithms":["ES256"],\
            "subjects":["repo:acme/*"],"grants":[{"role":"issuer"}],\
            "jwks":%s}\
            """
                .formatted(
                    new JWKSet(keys)
                        .toString()
                        .replace("\"kty\"", "\"x5c\":[\"...\"],\"x5t#S256\":\"a\",\"kty\"")));
    assertEquals(200, put.status(), put::toString);
    assertTrue(put.json().at("/jwks/keys").findValuesAsString("kid").contains("k1"), put::body);
    assertTrue(put.json().at("/warnings/0").asString().contains("key"), put::body);
    Reply got = server.get("/v1/token-issuers/corp", "X-API-Key", root);
    assertTrue(got.json().at("/warnings/0").asString().contains("key"), got::body);
    assertEquals("repo:acme/*", got.json().at("/subjects/0").asString());
    assertEquals("issuer", got.json().at("/grants/0/role").asString());
    assertEquals(
        "corp",
        server
            .get("/v1/token-issuers", "X-API-Key", root)
            .json()
            .at("/token_issuers/0/name")
            .asString());
    assertEquals(200, server.delete("/v1/token-issuers/corp", "X-API-Key", root).status());
    assertProblem(
        server.get("/v1/token-issuers/corp", "X-API-Key", root), 404, "token_issuer_not_found");
  }

  private Reply putWithClaims(String claims) throws Exception {
    return put(
        """
        {"issuer":"https://id.example.com","audience":"tidemark","algorithms":["ES256"],\
        "grants":[{"role":"issuer"}],"jwks":%s%s}\
        """
            .formatted(
                new JWKSet(new ECKeyGenerator(Curve.P_256).generate()),
                claims.isEmpty() ? "" : ",\"claims\":" + claims));
  }

  @Test
  void claimsStayUntilTheyAreReplacedOrRemoved() throws Exception {
    String claims = "{\"azp\":\"shop\",\"groups\":[\"ops\",\"ids\"]}";
    assertEquals(claims, ok(putWithClaims(claims)).path("claims").toString());
    Reply kept = putWithClaims("");
    assertEquals(claims, ok(kept).path("claims").toString());
    assertEquals("[\"claims\"]", kept.json().path("kept").toString());
    assertEquals(
        "{\"a\":[\"true\",\"1\"]}",
        ok(putWithClaims("{\"a\":[true,1]}")).path("claims").toString());
    assertFalse(ok(putWithClaims("{}")).has("claims"));
    String events = server.get("/v1/events", "X-API-Key", root).body();
    assertTrue(events.contains("azp, groups"), events);
  }

  @Test
  void anInvalidClaimIsNeverIgnored() throws Exception {
    for (String value :
        List.of(
            "null",
            "[]",
            "\"\"",
            "{}",
            "[[1]]",
            "1.5",
            "1,\"a\":2",
            "[" + "1,".repeat(16) + "1]")) {
      assertProblem(putWithClaims("{\"a\":" + value + "}"), 422, "request_invalid");
    }
    assertProblem(putWithClaims("\"a=b\""), 422, "request_invalid");
  }

  @Test
  void allInvalidFieldsOfAnIssuerAreReported() throws Exception {
    Reply refused = put("{\"algorithms\":[\"none\",\"HS256\"],\"grants\":[{\"role\":\"root\"}]}");
    assertProblem(refused, 422, "request_invalid");
    Set<String> fields = new TreeSet<>();
    refused.json().path("errors").forEach(error -> fields.add(error.path("field").asString()));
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
    assertEquals(List.of("jwks.keys[0].d"), refused.json().findValuesAsString("field"));
  }

  @Test
  void theClientAddressThatAnIssuerSendsIsVerified() throws Exception {
    assertProblem(
        server.send(
            "POST",
            "/v1/tokens",
            BodyPublishers.noBody(),
            "Authorization",
            "Bearer " + root,
            "Tidemark-Client",
            "192.0.2.7 00"),
        503,
        "not_ready");
  }
}
