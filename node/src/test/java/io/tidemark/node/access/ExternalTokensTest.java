package io.tidemark.node.access;

import static io.tidemark.node.access.TokenCluster.caller;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.jwt.SignedToken;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tokens from a local issuer that signs them and publishes its keys. */
final class ExternalTokensTest {

  private static final TokenIssuerName CORP = new TokenIssuerName("corp");

  private static RSAKey firstKey;
  private static RSAKey secondKey;

  private final TokenCluster cluster = new TokenCluster();
  private final Authorizer authorizer = cluster.authorizer;
  private final TokenIssuerService service =
      new TokenIssuerService(
          cluster.commands(),
          new StoredTokens(cluster.state),
          cluster.node.state,
          position -> new Propagation(List.of(), List.of(), null),
          new PublicKeyFetcher(new OutboundTrust(null)));
  private TestingTokenIssuer tokenIssuer;

  @BeforeAll
  static void generateKeys() throws JOSEException {
    firstKey = TestingTokenIssuer.generateSigningKey("k1");
    secondKey = TestingTokenIssuer.generateSigningKey("k2");
  }

  @BeforeEach
  void trust() throws IOException {
    tokenIssuer = new TestingTokenIssuer(firstKey);
    assertDoesNotThrow(() -> put(tokenIssuer.address()));
  }

  @AfterEach
  void close() {
    tokenIssuer.close();
  }

  private Object put(String keysFrom) {
    return service.put(
        cluster.rootContext(),
        CORP,
        new TokenIssuer(
            tokenIssuer.address(),
            TestingTokenIssuer.AUDIENCE,
            List.of("RS256"),
            List.of("repo:acme/*"),
            keysFrom,
            new Grants(List.of(new Grant(Role.ISSUER))),
            RequiredClaims.NONE),
        "",
        TokenIssuerService.Omitted.NONE,
        Precondition.none());
  }

  private long now() {
    return cluster.node.clock.millis();
  }

  private void assertWrong(String text, String fault) {
    Caller caller = caller(authorizer, text);
    assertTrue(caller.isAnonymous(), caller::toString);
    assertTrue(caller.fault().contains(fault), caller.fault());
  }

  @Test
  void aTokenGetsThePermissionsGrantedToItsIssuer() throws JOSEException {
    Caller caller = caller(authorizer, tokenIssuer.sign(tokenIssuer.claims(now())));
    assertEquals("token:corp:repo:acme/shop", caller.principal().text());
    assertTrue(caller.may(Permission.ISSUE, null));
    assertTrue(!caller.may(Permission.READ, null));
    assertDoesNotThrow(() -> service.delete(cluster.rootContext(), CORP, Precondition.none()));
    assertWrong(tokenIssuer.sign(tokenIssuer.claims(now())), "(iss) is not trusted");
  }

  /** Known attacks, including those in RFC 8725. */
  @Test
  void forgedTokensAreRefused() throws JOSEException {
    assertWrong(new PlainJWT(tokenIssuer.claims(now()).build()).serialize(), "not a signed JWT");
    SignedJWT symmetric =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID("k1").build(),
            tokenIssuer.claims(now()).build());
    symmetric.sign(new MACSigner(tokenIssuer.key.toRSAPublicKey().getEncoded()));
    assertWrong(symmetric.serialize(), "another algorithm");
    assertWrong(tokenIssuer.sign(tokenIssuer.claims(now()).audience("others")), "aud is 'others'");
    assertWrong(
        tokenIssuer.sign(tokenIssuer.claims(now()).issuer("https://evil.example")),
        "(iss) is not trusted");
    assertWrong(tokenIssuer.sign(tokenIssuer.claims(now()).subject("repo:evil/shop")), "subject");
    assertWrong(tokenIssuer.sign(tokenIssuer.claims(now()).subject(null)), "subject");
    assertWrong(
        tokenIssuer.sign(tokenIssuer.claims(now()).subject("repo:acme/a\nrefused: b")), "subject");
    assertWrong(
        tokenIssuer.sign(
            tokenIssuer
                .claims(now())
                .expirationTime(Date.from(Instant.ofEpochMilli(now() - 61_000)))),
        "expired");
    assertWrong(tokenIssuer.sign(tokenIssuer.claims(now()).expirationTime(null)), "expired");
    assertWrong(
        tokenIssuer.sign(
            tokenIssuer
                .claims(now())
                .notBeforeTime(Date.from(Instant.ofEpochMilli(now() + 120_000)))),
        "yet");
    String forged =
        TestingTokenIssuer.sign(
            new RSAKey.Builder(secondKey).keyID("k1").build(), tokenIssuer.claims(now()));
    // Nothing fetches keys here, so the node waits for a new one as an issuer node does.
    assertNull(authorizer.authenticateCached(TokenCluster.present(forged)));
    cluster.node.ticker.advanceMillis(120_000);
    assertWrong(forged, "signature");
  }

  @Test
  void keysAreFetchedOnlyFromAllowedLocations() {
    for (String address :
        List.of(
            "http://id.example.com/keys",
            "file:///etc/passwd",
            "https://user@id.example.com/keys",
            "http://localhost.example.com/keys",
            "nowhere")) {
      Problem refused = problemOf(() -> put(address));
      assertEquals(Problem.Code.ISSUER_KEYS_MISSING, refused.code());
      assertTrue(refused.detail().contains("https only"), refused.detail());
    }
    tokenIssuer.status = 302;
    assertTrue(
        problemOf(() -> put(tokenIssuer.address())).detail().contains("did not return keys"));
    tokenIssuer.status = 200;
    tokenIssuer.padding = " ".repeat(300_000);
    assertTrue(
        problemOf(() -> put(tokenIssuer.address())).detail().contains("did not return keys"));
  }

  @Test
  void aSubjectMustBeValidUnicode() {
    assertNull(withSubject("M\u00fcller", StandardCharsets.ISO_8859_1));
    assertNull(withSubject("M\\ud800ller", StandardCharsets.UTF_8));
    assertNotNull(withSubject("M\u00fcller", StandardCharsets.UTF_8));
    assertNotNull(withSubject("M\ufffdller", StandardCharsets.UTF_8));
  }

  private static @Nullable SignedToken withSubject(String subject, Charset charset) {
    byte[] claims = ("{\"sub\":\"" + subject + "\"}").getBytes(charset);
    return SignedToken.parse(
        Base64URL.encode("{\"alg\":\"RS256\"}") + "." + Base64URL.encode(claims) + ".c2ln");
  }
}
