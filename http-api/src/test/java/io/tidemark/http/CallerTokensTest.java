package io.tidemark.http;

import static io.tidemark.http.ProblemAssertions.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.access.Grants;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.InMemoryNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Date;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code GET /v1/caller} with tokens. */
final class CallerTokensTest extends SharedServer {

  private static final String ROOT = "root";

  private static RunningServer.Reply send(
      String method, String path, String credential, String body) throws Exception {
    return server.send(
        method,
        path,
        BodyPublishers.ofString(body.replace('\'', '"')),
        "Authorization",
        "Bearer " + credential);
  }

  private static JsonNode call(String method, String path, String credential, String body)
      throws Exception {
    return ok(send(method, path, credential, body));
  }

  private static void assertMayIssueOrders(String principal, String token) throws Exception {
    assertEquals(
        """
        {"principal":"%s","tenant":"default","access":"enforce","root":false,\
        "permissions":[{"permission":"issue","namespaces":["orders*"]}]}\
        """
            .formatted(principal),
        ((ObjectNode) call("GET", "/v1/caller", token, "")).without("name").toString());
  }

  private static void assertInvalid(String token) throws Exception {
    assertProblem(send("GET", "/v1/caller", token, ""), 401, "credentials_invalid");
  }

  @BeforeEach
  void enforceAccess() {
    server.node.keys.create(ROOT, TenantId.DEFAULT, Grants.ROOT);
  }

  @Test
  void ourTokenIdentifiesItsKeyUntilThatIsRevoked() throws Exception {
    JsonNode key =
        call("POST", "/v1/keys", ROOT, "{'grants':[{'role':'issuer','namespaces':['orders*']}]}");
    String id = key.required("id").asString();
    String token =
        call("POST", "/v1/tokens", key.required("key").asString(), "{}")
            .required("token")
            .asString();
    assertMayIssueOrders("key:" + id, token);

    call("DELETE", "/v1/keys/" + id, ROOT, "");
    assertInvalid(token);
  }

  @Test
  void anExternalTokenIdentifiesItsSubjectWhileItsIssuerIsTrusted() throws Exception {
    ECKey key = new ECKeyGenerator(Curve.P_256).keyID("k1").generate();
    call(
        "PUT",
        "/v1/token-issuers/corp",
        ROOT,
        """
        {'issuer':'https://id.example.com','audience':'tidemark','algorithms':['ES256'],'subjects':['shop'],
         'grants':[{'role':'issuer','namespaces':['orders*']}],'jwks':%s}
        """
            .formatted(new JWKSet(key.toPublicJWK())));
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k1").build(),
            new JWTClaimsSet.Builder()
                .issuer("https://id.example.com")
                .audience("tidemark")
                .subject("shop")
                .expirationTime(Date.from(InMemoryNode.START.plusSeconds(600)))
                .build());
    token.sign(new ECDSASigner(key));
    assertMayIssueOrders("token:corp:shop", token.serialize());

    call("DELETE", "/v1/token-issuers/corp", ROOT, "");
    assertInvalid(token.serialize());
  }
}
