package io.tidemark.node.access;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.AccessCommand.PutTenant;
import io.tidemark.core.access.AccessOutcome.TenantStored;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Changed;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.TokenIssuerService.Entry;
import io.tidemark.node.access.jwt.PublishedKeys;
import io.tidemark.node.log.ClientCommands;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Several entries for one issuer, and issuers with many keys. */
final class TrustedTokenIssuersTest {

  private static final String ISSUER = "https://id.example.com";
  private static final TenantId BETA = new TenantId("beta");
  private static RSAKey key;

  private final TokenCluster cluster = new TokenCluster();
  private final StoredTokens stored = new StoredTokens(cluster.state);
  private final TokenIssuerService service =
      new TokenIssuerService(
          cluster.commands(),
          stored,
          cluster.node.state,
          position -> new Propagation(List.of(), List.of(), null),
          new PublicKeyFetcher(new OutboundTrust(null)));

  @BeforeAll
  static void generateKey() throws JOSEException {
    key = TestingTokenIssuer.generateSigningKey("k");
  }

  private static RSAKey key(int number) {
    return new RSAKey.Builder(key).keyID("k%03d".formatted(number)).build();
  }

  private static String jwks(int count) {
    return new JWKSet(
            IntStream.range(0, count).<JWK>mapToObj(TrustedTokenIssuersTest::key).toList())
        .toString();
  }

  private static TokenIssuer trusted(Role role, String keysFrom, String... subjects) {
    Grants grants = new Grants(List.of(new Grant(role)));
    return new TokenIssuer(
        ISSUER,
        "tidemark",
        List.of("RS256"),
        List.of(subjects),
        keysFrom,
        grants,
        RequiredClaims.NONE);
  }

  private Changed<Entry> put(String name, Role role, String subject, String jwks) {
    return service.put(
        cluster.rootContext(),
        new TokenIssuerName(name),
        trusted(role, "", subject),
        jwks,
        TokenIssuerService.Omitted.NONE,
        Precondition.none());
  }

  /** Stores an entry as an earlier version did, without validation. */
  private void putAtLevel5(String name, TenantId tenant, TokenIssuer trusted) {
    cluster.node.setFeatureLevel(5);
    cluster
        .node
        .proposer
        .propose(
            new TokenCommand.PutTokenIssuer(
                new TokenIssuerName(name), trusted, PublishedKeys.in(jwks(1)), false, false),
            new RequestContext(cluster.rootContext().caller().in(tenant), "r"))
        .join();
    cluster.node.setFeatureLevel(FeatureLevel.LATEST);
  }

  private Caller caller(String subject, int keyNumber) throws JOSEException {
    Instant end = cluster.node.clock.instant().plusSeconds(600);
    JWTClaimsSet.Builder claims =
        new JWTClaimsSet.Builder()
            .issuer(ISSUER)
            .audience("tidemark")
            .subject(subject)
            .expirationTime(Date.from(end));
    return TokenCluster.caller(cluster.authorizer, TestingTokenIssuer.sign(key(keyNumber), claims));
  }

  private String warningsOfFirst() {
    return String.join("\n", service.all().getFirst().warnings());
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void onlyTheSubjectsOfAConfigWritersEntryCreateTenants() throws JOSEException {
    put("deploy", Role.CONFIG_WRITER, "main", jwks(1));
    put("plan", Role.CONFIG_READER, "pull", jwks(1));
    RequestContext writer = new RequestContext(caller("main", 0), "r");
    RequestContext reader = new RequestContext(caller("pull", 0), "r");
    Function<RequestContext, Boolean> create =
        context ->
            trying()
                .untilDecided(context, new PutTenant(BETA, TenantLimits.NONE), TenantStored.class)
                .outcome()
                .created();

    assertTrue(create.apply(reader.asDryRun()));
    assertContains(
        "permission",
        assertThrows(ProblemException.class, () -> create.apply(reader)).problem().detail());
    assertTrue(create.apply(writer));

    service.delete(cluster.rootContext(), new TokenIssuerName("deploy"), Precondition.none());
    assertThrows(ProblemException.class, () -> create.apply(writer));
  }

  @Test
  void aConfigRoleTriesATokenIssuerWithoutFetchingItsKeys() throws JOSEException, IOException {
    put("deploy", Role.CONFIG_WRITER, "main", jwks(1));
    RequestContext writer = new RequestContext(caller("main", 0), "r");
    var trying =
        new TokenIssuerService(
            trying(),
            stored,
            cluster.node.state,
            _ -> new Propagation(List.of(), List.of(), null),
            new PublicKeyFetcher(new OutboundTrust(null)));
    TokenIssuerName name = new TokenIssuerName("new");
    var omitted = TokenIssuerService.Omitted.NONE;
    AtomicInteger fetches = new AtomicInteger();
    HttpServer provider = countingServer(fetches);
    try {
      String uri = "http://localhost:%d/keys".formatted(provider.getAddress().getPort());
      Entry planned =
          trying
              .put(
                  writer.asDryRun(),
                  name,
                  trusted(Role.ADMIN, uri, "x"),
                  "",
                  omitted,
                  Precondition.none())
              .value();
      assertContains("not checked", planned.warnings().getFirst());
      assertEquals(0, fetches.get());
    } finally {
      provider.stop(0);
    }
    assertThrows(
        ProblemException.class,
        () ->
            trying.put(
                writer, name, trusted(Role.ADMIN, "", "x"), jwks(1), omitted, Precondition.none()));
    assertEquals(1, service.all().size());
  }

  @Test
  void aConfigRoleNeedsItsFeatureLevelWhateverElseTheEntryHas() {
    cluster.node.setFeatureLevel(FeatureLevel.CONFIG_ROLES - 1);
    ProblemException refused =
        assertThrows(
            ProblemException.class,
            () ->
                service.put(
                    cluster.rootContext(),
                    new TokenIssuerName("a"),
                    trusted(Role.CONFIG_READER, "", "x"),
                    jwks(1),
                    new TokenIssuerService.Omitted(true, false),
                    Precondition.none()));
    assertEquals(Problem.Code.UNKNOWN_FEATURE, refused.problem().code());
  }

  private ClientCommands trying() {
    return new ClientCommands(
        cluster.node.proposer, cluster.node.leaderTracker, cluster.node.state);
  }

  private static HttpServer countingServer(AtomicInteger requests) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void theSubjectSelectsTheEntry() throws JOSEException {
    put("a", Role.ADMIN, "ops/*", jwks(1));
    put("b", Role.READER, "shop/*", jwks(1));
    assertEquals(trusted(Role.ADMIN, "").grants(), caller("ops/ann", 0).grants());
    assertEquals(trusted(Role.READER, "").grants(), caller("shop/web", 0).grants());
    assertContains("subject", caller("other", 0).fault());
    assertEquals("", warningsOfFirst());
  }

  @Test
  void anOverlapIsRefused() {
    put("a", Role.ADMIN, "ops/*", jwks(1));
    Problem refused = problemOf(() -> put("b", Role.READER, "ops/ann", jwks(1)));
    assertEquals(Problem.Code.RULE_INVALID, refused.code());
    assertContains("overlap with those of a", refused.detail());
  }

  @Test
  void amongStoredOverlapsTheClosestEntryAppliesAndAmbiguousTokensAreRefused()
      throws JOSEException {
    cluster.byRoot(new AccessCommand.PutTenant(BETA, TenantLimits.NONE));
    putAtLevel5("a", TenantId.DEFAULT, trusted(Role.ADMIN, ""));
    putAtLevel5("b", TenantId.DEFAULT, trusted(Role.READER, "", "shop/*", "tie", "same"));
    putAtLevel5("c", TenantId.DEFAULT, trusted(Role.ISSUER, "", "shop/web", "tie"));
    putAtLevel5("d", TenantId.DEFAULT, trusted(Role.READER, "", "same"));
    putAtLevel5("e", BETA, trusted(Role.ADMIN, "", "beta"));
    assertEquals("token:a:ann", caller("ann", 0).principal().text());
    assertEquals("token:b:shop/job", caller("shop/job", 0).principal().text());
    assertEquals("token:c:shop/web", caller("shop/web", 0).principal().text());
    assertEquals("token:b:same", caller("same", 0).principal().text());
    assertContains("several", caller("tie", 0).fault());
    assertContains("several", caller("beta", 0).fault());
    assertContains("overlap with those of b", warningsOfFirst());
  }

  @Test
  void aStoredEntryThatGrantsATenantAClusterWideRoleIsFlagged() {
    cluster.byRoot(new AccessCommand.PutTenant(BETA, TenantLimits.NONE));
    putAtLevel5("a", BETA, trusted(Role.OPERATOR, ""));
    assertContains("role operator is cluster-wide", warningsOfFirst());
  }

  @Test
  void everyKeyUpToTheLimitVerifiesAndTheRestAreReported() throws JOSEException {
    assertEquals(List.of(), put("a", Role.READER, "*", jwks(26)).value().warnings());
    assertEquals("", caller("ann", 25).fault());

    Entry cut = put("a", Role.READER, "*", jwks(102)).value();
    assertContains(
        "102 keys and the limit is 100; 2 are ignored, and their tokens refused: k100, k101",
        cut.warnings().getFirst());
    assertEquals("", caller("ann", 99).fault());
    assertContains("limit of 100 keys", warningsOfFirst());
  }

  @Test
  void aKeyThatIsTooLongIsReported() {
    RSAKey large = new RSAKey.Builder(key).keyID("long\n".repeat(200)).build();
    String both = new JWKSet(List.<JWK>of(key, large)).toString();
    Entry entry = put("a", Role.READER, "*", both).value();
    assertEquals(1, entry.tokenIssuer().keys().size());
    assertContains("refused: long?long?", entry.warnings().getFirst());
    Problem refused = problemOf(() -> put("a", Role.READER, "*", new JWKSet(large).toString()));
    assertContains("more than 1024 characters", refused.detail());
  }
}
