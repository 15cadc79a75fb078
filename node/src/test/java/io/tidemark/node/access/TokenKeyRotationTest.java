package io.tidemark.node.access;

import static io.tidemark.node.access.TokenCluster.awaitCaller;
import static io.tidemark.node.access.TokenCluster.present;
import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.service.request.Problem;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A provider that signs with a new key as soon as it has published it. */
final class TokenKeyRotationTest {

  private static final String ISSUER = "https://id.example.com";
  private static RSAKey first;
  private static RSAKey second;

  private final TokenCluster cluster = new TokenCluster();
  private final Authorizer member = cluster.authorizer;
  private final AtomicInteger fetches = new AtomicInteger();
  private volatile TokenIssuerKeys.Source provider = _ -> published(first);
  private final TokenIssuerKeys keys =
      new TokenIssuerKeys(
          new StoredTokens(cluster.state),
          member.unknownKeys(),
          () -> true,
          address -> {
            TokenIssuerKeys.Source current = provider;
            fetches.incrementAndGet();
            return current.at(address);
          },
          cluster.node.proposer,
          cluster.node.ticker);

  @BeforeAll
  static void generateKeys() throws JOSEException {
    first = TestingTokenIssuer.generateSigningKey("k1");
    second = TestingTokenIssuer.generateSigningKey("k2");
  }

  @BeforeEach
  void trustTwoEntries() {
    for (String name : List.of("ann", "bob")) {
      TokenIssuer trusted =
          new TokenIssuer(
              ISSUER,
              "ids",
              List.of("RS256"),
              List.of(name),
              ISSUER + "/keys",
              new Grants(List.of(new Grant(Role.ISSUER))),
              RequiredClaims.NONE);
      cluster.byRoot(
          new TokenCommand.PutTokenIssuer(
              new TokenIssuerName(name), trusted, published(first), false, false));
    }
  }

  private static List<String> published(RSAKey key) {
    return PublishedKeys.in(new JWKSet(key).toString());
  }

  private String token(RSAKey key, String subject) throws JOSEException {
    return TestingTokenIssuer.sign(
        key,
        new JWTClaimsSet.Builder()
            .issuer(ISSUER)
            .audience("ids")
            .subject(subject)
            .expirationTime(Date.from(cluster.node.clock.instant().plusSeconds(600))));
  }

  private void assertAccepted(String token) {
    assertEquals("", awaitCaller(member, token).fault());
  }

  private void assertPending(String token) {
    Problem problem = problemOf(() -> member.authenticate(present(token)).orThrow());
    assertEquals(Problem.Code.TOKEN_KEY_PENDING, problem.code());
    assertTrue(problem.retryable());
  }

  private static void assertUnpublished(Authorizer node, String token) {
    assertTrue(awaitCaller(node, token).fault().contains("has not published"));
  }

  @Test
  void oneFetchServesAllEntriesAndEndsTheOldKey() throws JOSEException {
    provider = _ -> published(second);
    assertAccepted(token(second, "ann"));
    assertAccepted(token(second, "bob"));
    assertEquals(1, fetches.get());
    assertUnpublished(member, token(first, "ann"));
  }

  @Test
  void aKeyIdThatWasJustRefusedIsAcceptedOnceItIsPublished() throws JOSEException {
    assertUnpublished(member, token(second, "bob"));
    provider = _ -> published(second);
    assertAccepted(token(second, "ann"));
  }

  @Test
  void aNewKeyMayReuseAKeyId() throws JOSEException {
    RSAKey reusing = new RSAKey.Builder(second).keyID(first.getKeyID()).build();
    provider = _ -> published(reusing);
    assertAccepted(token(reusing, "ann"));
    assertAccepted(token(reusing, "bob"));
    assertEquals(
        "the signature of the token is wrong", awaitCaller(member, token(first, "ann")).fault());
  }

  @Test
  void aTokenNeedsNoKeyId() throws JOSEException {
    provider = _ -> published(second);
    assertAccepted(token(new RSAKey.Builder(second).keyID(null).build(), "ann"));
  }

  @Test
  void aFetchThatBeganBeforeTheTokenArrivedDoesNotRefuseIt() throws JOSEException {
    CompletableFuture<List<String>> slow = new CompletableFuture<>();
    provider = _ -> slow.join();
    keys.poll(_ -> true);
    await().until(() -> fetches.get() == 1);
    provider = _ -> published(second);
    String token = token(second, "ann");
    assertNull(member.authenticateCached(present(token)));
    slow.complete(published(first));
    assertAccepted(token);
  }

  @Test
  void unknownKeyIdsNeitherFloodTheProviderNorGetAValidTokenRefused() throws JOSEException {
    String token = token(second, "ann");
    for (int i = 0; i < 200; i++) {
      String header = "{\"alg\":\"RS256\",\"kid\":\"x%d\"}".formatted(i);
      var _ =
          member.authenticate(
              present(Base64URL.encode(header) + token.substring(token.indexOf('.'))));
      keys.poll();
    }
    assertEquals(3, fetches.get());
    provider = _ -> published(second);
    assertPending(token);
    cluster.passMillis(10_000);
    assertAccepted(token);
  }

  @Test
  void anOutageDelaysOnlyNewKeysAndOnlyWhileAccessIsEnforced() throws JOSEException {
    provider =
        address -> {
          throw new PublicKeyFetcher.FailedException(address, "it is down");
        };
    assertPending(token(second, "ann"));
    assertAccepted(token(first, "ann"));
    assertEquals(0, cluster.linearizableReads.get());
    cluster.byRoot(new AccessCommand.SetAccessMode(AccessMode.REPORT));
    assertTrue(awaitCaller(member, token(second, "ann")).open());
  }

  @Test
  void anIssuerNodeHasItsVoterFetchAndGivesUpAfterTwoMinutes() throws JOSEException {
    Authorizer issuerNode = cluster.authorizer();
    provider = _ -> published(second);
    String token = token(second, "ann");
    assertNull(issuerNode.authenticateCached(present(token)));
    keys.poll(issuerNode.unknownKeys().takeWanted()::contains);
    assertEquals("", awaitCaller(issuerNode, token).fault());
    assertAccepted(token(second, "bob"));

    String old = token(first, "ann");
    assertNull(issuerNode.authenticateCached(present(old)));
    cluster.passMillis(120_000);
    assertUnpublished(issuerNode, old);
  }
}
