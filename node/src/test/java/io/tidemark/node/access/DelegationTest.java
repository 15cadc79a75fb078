package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.Restrictions;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Issued;
import io.tidemark.node.access.jwt.SigningKey;
import io.tidemark.node.issue.TestingNode;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import io.tidemark.node.support.outbound.OutboundTrust;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Nobody grants more than they have. */
final class DelegationTest {
  private static final List<String> ANYWHERE = List.of();
  private static final List<String> LOOPBACK = List.of("127.0.0.0/8");
  private static final TokenIssuerName LOGIN = new TokenIssuerName("login");

  private final SecureRandom random = new SecureRandom();
  private final TokenCluster cluster;
  private final AccessControlService access;
  private final TokenIssuerService issuers;
  private final RequestContext root;

  DelegationTest(@TempDir Path directory) throws IOException {
    cluster = new TokenCluster(new TestingNode());
    access = cluster.access(directory);
    issuers =
        new TokenIssuerService(
            cluster.commands(),
            new StoredTokens(cluster.state),
            cluster.node.state,
            access::inForce,
            new PublicKeyFetcher(new OutboundTrust(null)));
    root = cluster.rootContext();
  }

  @Test
  void omittedRestrictionsAreInherited() {
    Issued maker = create(root, Role.ADMIN, LOOPBACK, 5, 60);
    Restrictions made = Restrictions.of(create(by(maker), Role.ADMIN, ANYWHERE, 0, 0).record());

    assertEquals(LOOPBACK, made.networks());
    assertEquals(5, made.idsPerSecond());
    long earlierMillis = maker.record().lifetime().endMillis() - made.endMillis();
    assertTrue(earlierMillis >= 0 && earlierMillis <= 60_000, made::toString);
  }

  @Test
  void aNewKeyMayHaveLessButNotMore() {
    RequestContext maker = by(create(root, Role.ADMIN, LOOPBACK, 5, 60));
    Issued less = create(maker, Role.ISSUER, List.of("127.0.0.1"), 4, 30);
    assertEquals(List.of("127.0.0.1"), less.record().terms().networks());

    List<String> wider = List.of("127.0.0.1", "10.0.0.0/8");
    assertRefused("valid only from 127.0.0.0/8", () -> create(maker, Role.ISSUER, wider, 0, 0));
    assertRefused("5 IDs per second", () -> create(maker, Role.ISSUER, ANYWHERE, 6, 0));
    assertRefused("expires at", () -> create(maker, Role.ISSUER, ANYWHERE, 0, 61));
  }

  @Test
  void aRestrictedKeyRotatesItselfAndRevokesButDoesNotRotateAnUnrestrictedOne() {
    AccessKeyId other = create(root, Role.ISSUER, ANYWHERE, 0, 0).record().id();
    Issued own = create(root, Role.ADMIN, LOOPBACK, 5, 60);
    Issued rotated = access.rotateKey(by(own), own.record().id(), Duration.ofDays(9), null);
    assertEquals(Restrictions.of(own.record()), Restrictions.of(rotated.record()));

    assertRefused(
        "can't rotate", () -> access.rotateKey(by(rotated), other, Duration.ofDays(9), null));
    assertEquals(other, access.revokeKey(by(rotated), other).value());
  }

  @Test
  void aRestrictedRootKeyNeitherOpensTheClusterNorTrustsAnIssuer() {
    for (Issued key :
        List.of(
            create(root, Role.ROOT, LOOPBACK, 0, 0),
            create(root, Role.ROOT, ANYWHERE, 5, 0),
            create(root, Role.ROOT, ANYWHERE, 0, 60))) {
      assertRefused("can't open", () -> access.setMode(by(key), AccessMode.OFF));
      assertRefused("can't open", () -> access.setMode(by(key), AccessMode.REPORT));
      assertRefused("can't trust", () -> trust(by(key)));

      access.setMode(root, AccessMode.REPORT);
      assertEquals(AccessMode.ENFORCE, access.setMode(by(key), AccessMode.ENFORCE).value());
    }
  }

  @Test
  void aRootKeyKeepsItsRateInAnotherTenant() {
    TenantId acme = new TenantId("acme");
    cluster.byRoot(new AccessCommand.PutTenant(acme, TenantLimits.NONE));
    Caller limited = by(create(root, Role.ROOT, ANYWHERE, 5, 0)).caller();
    Caller inAcme = cluster.authorizer.switchTenant(limited, acme).orThrow();

    assertInstanceOf(Result.Success.class, limited.quota().take(5));
    assertInstanceOf(Result.Failure.class, inAcme.quota().take(5));
  }

  @Test
  void aTokenManagesNoAccess() {
    var key = TokenCluster.present(cluster.root.reveal());
    assertManagesNoAccess(by(cluster.service.create(key, Duration.ofMinutes(5)).text()));
  }

  @Test
  void aSecretInItsOverlapManagesNoAccess() {
    cluster.rotate(cluster.root.id(), 60_000);
    assertManagesNoAccess(by(cluster.root.reveal()));
  }

  private void assertManagesNoAccess(RequestContext context) {
    AccessKeyId other = create(root, Role.ISSUER, ANYWHERE, 0, 0).record().id();
    trust(root);
    for (Executable change :
        List.<Executable>of(
            () -> create(context, Role.ISSUER, ANYWHERE, 0, 1),
            () -> access.rotateKey(context, cluster.root.id(), Duration.ZERO, null),
            () -> access.revokeKey(context, other),
            () -> access.setMode(context, AccessMode.OFF),
            () -> trust(context),
            () -> issuers.delete(context, LOGIN, Precondition.none()))) {
      assertRefused("send the current secret", change);
    }
  }

  private Issued create(
      RequestContext context, Role role, List<String> networks, long rate, long minutes) {
    Optional<Duration> life = Optional.of(Duration.ofMinutes(minutes)).filter(_ -> minutes > 0);
    return access.createKey(context, "", grants(role), networks, rate, life, null);
  }

  private void trust(RequestContext context) {
    TokenIssuer login =
        new TokenIssuer(
            "https://id.example.com",
            "ids",
            List.of("ES256"),
            List.of(),
            "",
            grants(Role.ADMIN),
            RequiredClaims.NONE);
    String keys = SigningKey.generate(cluster.root.id(), random).publicKey();
    issuers.put(
        context,
        LOGIN,
        login,
        "{\"keys\":[%s]}".formatted(keys),
        TokenIssuerService.Omitted.NONE,
        Precondition.none());
  }

  private static Grants grants(Role role) {
    return new Grants(List.of(new Grant(role)));
  }

  private RequestContext by(Issued key) {
    return by(key.key().reveal());
  }

  private RequestContext by(String credential) {
    return new RequestContext(TokenCluster.caller(cluster.authorizer, credential), "r");
  }

  private static void assertRefused(String detail, Executable request) {
    Problem problem = assertThrows(ProblemException.class, request).problem();
    assertEquals(Problem.Code.NOT_ALLOWED, problem.code(), problem::toString);
    assertTrue(problem.detail().contains(detail), problem::toString);
  }
}
