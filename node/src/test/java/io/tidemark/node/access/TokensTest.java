package io.tidemark.node.access;

import static io.tidemark.node.access.TokenCluster.caller;
import static io.tidemark.node.access.TokenCluster.present;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Principal;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.value.ClusterSecret;
import io.tidemark.node.access.TokenService.Token;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import org.junit.jupiter.api.Test;

final class TokensTest {

  private static final long HOUR = 3_600_000;

  private final TokenCluster cluster = new TokenCluster();
  private final Authorizer authorizer = cluster.authorizer;

  private Token token(ApiKeyText key, Duration life) {
    return cluster.service.create(present(key.reveal()), life);
  }

  private void assertWrong(String text, String fault) {
    Caller caller = caller(authorizer, text);
    assertTrue(caller.isAnonymous(), caller::toString);
    assertTrue(caller.fault().contains(fault), caller.fault());
  }

  @Test
  void aTokenHasThePermissionsOfItsKeyOnEveryNode() {
    ApiKeyText key = cluster.key(0);
    Token token = token(key, Duration.ofMinutes(10));
    Caller asKey = caller(authorizer, key.reveal());
    for (Authorizer verifier : new Authorizer[] {authorizer, cluster.authorizer()}) {
      Caller asToken = caller(verifier, token.text());
      assertEquals(Principal.of(key.id()), asToken.principal());
      assertEquals(asKey.tenant(), asToken.tenant());
      assertEquals(asKey.grants(), asToken.grants());
    }
    assertEquals(
        0, cluster.linearizableReads.get(), "a node asked the majority about what it knew");
  }

  @Test
  void aTokenCanBeVerifiedWithThePublicKeys() throws ParseException, JOSEException {
    Token token = token(cluster.key(0), Duration.ofMinutes(10));
    SignedJWT jwt = SignedJWT.parse(token.text());
    ECKey key = ECKey.parse(cluster.service.publicKeys().getFirst());
    assertEquals(key.getKeyID(), jwt.getHeader().getKeyID());
    assertTrue(jwt.verify(new com.nimbusds.jose.crypto.ECDSAVerifier(key)));
    assertFalse(key.isPrivate());
    assertEquals(token.end(), jwt.getJWTClaimsSet().getExpirationTime().toInstant());
  }

  @Test
  void aTokenExpiresOnTimeOrWithItsKey() {
    ApiKeyText key = cluster.key(HOUR);
    Token brief = token(key, Duration.ofMinutes(10));
    Token greedy = token(key, Duration.ofHours(24));
    Instant keyEnd = Instant.ofEpochMilli(cluster.node.clock.millis() + HOUR);
    assertFalse(greedy.end().isAfter(keyEnd), greedy::toString);
    cluster.passMillis(10 * 60_000);
    assertWrong(brief.text(), "expired");
    assertFalse(caller(authorizer, greedy.text()).isAnonymous());
    cluster.byRoot(new AccessCommand.RevokeKey(key.id()));
    assertWrong(greedy.text(), "has expired");
  }

  @Test
  void aTokenExpiresWithTheSecretThatItWasExchangedFor() {
    ApiKeyText key = cluster.key(0);
    Token old = token(key, Duration.ofHours(24));
    ApiKeyText next = cluster.rotate(key.id(), HOUR);
    Token young = token(next, Duration.ofHours(24));
    assertFalse(caller(authorizer, old.text()).isAnonymous());
    cluster.passMillis(HOUR + 60_000);
    assertWrong(old.text(), "rotated");
    assertFalse(caller(authorizer, young.text()).isAnonymous());
  }

  @Test
  void aTokenIsIssuedOnlyInExchangeForAKey() {
    String token = token(cluster.key(0), Duration.ofHours(1)).text();
    assertEquals(
        Problem.Code.CREDENTIALS_REQUIRED,
        problemOf(() -> cluster.service.create(present(token), Duration.ofHours(1))).code());
    assertEquals(
        Problem.Code.CREDENTIALS_INVALID,
        problemOf(() ->
                cluster.service.create(
                    present(cluster.generateKey().reveal()), Duration.ofHours(1)))
            .code());
  }

  @Test
  void aProcessRotatesItsSigningKeyAboutOnceADay() {
    ApiKeyText key = cluster.key(0);
    token(key, Duration.ofHours(24));
    cluster.passMillis(23 * HOUR);
    token(key, Duration.ofHours(24));
    assertEquals(1, cluster.service.publicKeys().size());
    cluster.passMillis(2 * HOUR);
    token(key, Duration.ofHours(24));
    assertEquals(2, cluster.service.publicKeys().size());
    cluster.passMillis(48 * HOUR);
    token(key, Duration.ofHours(1));
    assertEquals(1, cluster.service.publicKeys().size());
  }

  /** Known attacks on JWTs (RFC 8725). */
  @Test
  void forgedTokensAreRefused() throws ParseException, JOSEException {
    String good = token(cluster.key(0), Duration.ofHours(1)).text();
    SignedJWT jwt = SignedJWT.parse(good);
    JWTClaimsSet claims = jwt.getJWTClaimsSet();
    String kid = jwt.getHeader().getKeyID();

    assertWrong(new PlainJWT(claims).serialize(), "not a signed JWT");

    SignedJWT symmetric =
        new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.HS256).keyID(kid).build(), claims);
    symmetric.sign(
        new MACSigner(cluster.service.publicKeys().getFirst().getBytes(StandardCharsets.UTF_8)));
    assertWrong(symmetric.serialize(), "another algorithm");

    ECKey own = new ECKeyGenerator(Curve.P_256).keyID(kid).generate();
    assertWrong(signed(own, claims), "signature");
    assertWrong(
        signed(own, new JWTClaimsSet.Builder(claims).audience("another").build()), "not for");
    assertWrong(
        signed(
            own,
            new JWTClaimsSet.Builder(claims)
                .expirationTime(Date.from(Instant.ofEpochMilli(0)))
                .build()),
        "expired");
    assertWrong(
        signed(own, new JWTClaimsSet.Builder(claims).expirationTime(null).build()), "expired");
    assertWrong(good.substring(0, good.length() - 8) + "AAAAAAAA", "signature");
    assertWrong("eyJ", "not a signed JWT");
  }

  @Test
  void madeUpSigningKeysCostNoLinearizableRead() throws JOSEException, ParseException {
    JWTClaimsSet claims =
        SignedJWT.parse(token(cluster.key(0), Duration.ofHours(1)).text()).getJWTClaimsSet();
    // One signature serves all tokens, because it can't be checked without the key.
    String token = signed(new ECKeyGenerator(Curve.P_256).generate(), claims);
    String afterHeader = token.substring(token.indexOf('.'));
    for (int i = 0; i < 1_000; i++) {
      JWSHeader header =
          new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("%016d".formatted(i)).build();
      Caller caller = authorizer.authenticateCached(present(header.toBase64URL() + afterHeader));
      assertNotEquals(null, caller);
      assertTrue(caller.fault().contains("never had"), caller.fault());
    }
    assertEquals(0, cluster.linearizableReads.get());
  }

  /** The signing key of another node may be committed and not applied here yet. */
  @Test
  void anUnknownSigningKeyIsLookedUpBeforeATokenIsRejected() throws JOSEException, ParseException {
    JWTClaimsSet claims =
        SignedJWT.parse(token(cluster.key(0), Duration.ofHours(1)).text()).getJWTClaimsSet();
    ClusterSecret secret = new StoredAccess(cluster.state, false).secret();
    String kid = ApiKeyGenerator.signingKeyId(secret, new SecureRandom()).value();
    String text = signed(new ECKeyGenerator(Curve.P_256).keyID(kid).generate(), claims);
    assertEquals(null, authorizer.authenticateCached(present(text)));
    assertWrong(text, "has expired");
    assertEquals(1, cluster.linearizableReads.get());
  }

  private static String signed(ECKey key, JWTClaimsSet claims) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(), claims);
    token.sign(new ECDSASigner(key));
    return token.serialize();
  }
}
