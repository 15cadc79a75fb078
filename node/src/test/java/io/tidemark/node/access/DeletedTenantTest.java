package io.tidemark.node.access;

import static io.tidemark.node.issue.TestingNode.problemOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.RequiredClaims;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenIssuer;
import io.tidemark.core.access.TokenIssuerName;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.cluster.process.VoterClocks;
import io.tidemark.node.issue.lease.LeaseService;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.register.event.EventFilter;
import io.tidemark.node.register.event.EventService;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.support.outbound.OutboundTrust;
import io.tidemark.node.tenant.TenantService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tokens of a deleted tenant reach neither it nor the next tenant of its name. */
final class DeletedTenantTest {
  private static final TenantId SHOP = new TenantId("shop");
  private static final TenantId OTHER = new TenantId("other");
  private static final String ISSUER = "https://id.example.com";
  private static RSAKey key;

  private final TokenCluster cluster = new TokenCluster();
  private final RequestContext root = cluster.rootContext();
  private final TokenIssuerService tokenIssuers =
      new TokenIssuerService(
          cluster.commands(),
          new StoredTokens(cluster.state),
          cluster.node.state,
          _ -> new Propagation(List.of(), List.of(), null),
          new PublicKeyFetcher(new OutboundTrust(null)));
  private final TenantService tenants =
      new TenantService(
          cluster.commands(), cluster.node.state, _ -> new Propagation(List.of(), List.of(), null));
  private String token;

  @BeforeAll
  static void generateKey() throws JOSEException {
    key = TestingTokenIssuer.generateSigningKey("k1");
  }

  @BeforeEach
  void createShop() throws JOSEException {
    create(SHOP);
    trust(SHOP, "shop-sso");
    token =
        TestingTokenIssuer.sign(
            key,
            new JWTClaimsSet.Builder()
                .issuer(ISSUER)
                .audience("shop-sso")
                .subject("ann")
                .expirationTime(Date.from(cluster.node.clock.instant().plusSeconds(600))));
    assertEquals(SHOP, caller().tenant());
  }

  @Test
  void deletingATenantRemovesOnlyItsTokenIssuers() {
    trust(SHOP, "shop-jobs");
    create(OTHER);
    trust(OTHER, "other-sso");

    tenants.deleteTenant(root, SHOP, Precondition.none());

    assertEquals(List.of("other-sso"), storedNames());
    assertEquals(2, removalEvents());
    create(SHOP);
    assertTrue(caller().isAnonymous());
  }

  @Test
  void changingLimitsKeepsTheTokenIssuersAtEveryLevel() {
    tenants.putTenant(
        root, SHOP, new TenantLimits(0, 100, 0), TenantLimits.Kept.NONE, Precondition.none());
    cluster.node.setFeatureLevel(10);
    tenants.putTenant(
        root, SHOP, new TenantLimits(0, 200, 0), TenantLimits.Kept.NONE, Precondition.none());

    assertEquals(SHOP, caller().tenant());
  }

  @ParameterizedTest
  @EnumSource(AccessMode.class)
  void aTokenIssuerThatWasLeftBehindAdmitsNobody(AccessMode mode) {
    cluster.byRoot(new AccessCommand.SetAccessMode(mode));
    deleteAtLevel10();

    assertEquals("the token's tenant was deleted", caller().fault());
    assertFalse(caller().open());
    assertTrue(tokenIssuers.all().getFirst().warnings().getFirst().contains("tenant was deleted"));
  }

  @Test
  void afterTheUpgradeCreatingTheNameRemovesWhatWasLeftBehind() {
    deleteAtLevel10();
    cluster.node.setFeatureLevel(FeatureLevel.LATEST);

    create(SHOP);

    assertEquals(List.of(), storedNames());
    assertEquals(1, removalEvents());
    assertTrue(caller().isAnonymous());
  }

  @Test
  void entriesOfLevel10ReplayAsTheyWereDecided() {
    deleteAtLevel10();
    cluster.byRoot(new AccessCommand.PutTenant(SHOP, TenantLimits.NONE));

    assertEquals(List.of("shop-sso"), storedNames());
    assertEquals(0, removalEvents());
  }

  @Test
  void aTokenIsRefusedIfTheNameIsReusedWhileItIsVerified() {
    deleteAtLevel10();
    cluster.node.setFeatureLevel(FeatureLevel.LATEST);
    StateReader creatingAfterTheIssuersAreRead =
        new StateReader() {
          @Override
          public <R> R read(Function<? super View, R> query) {
            R result = cluster.state.read(query);
            if (result instanceof List<?>) {
              create(SHOP);
            }
            return result;
          }
        };
    Authorizer authorizer =
        Authorizers.ofMember(
            new StoredAccess(cluster.state, false),
            new StoredTokens(creatingAfterTheIssuersAreRead),
            () -> null,
            new FakeAccessState(),
            _ -> (_, wanted) -> new DailyQuota.Share(0, wanted),
            cluster.node.ticker,
            cluster.node.clock);

    assertEquals(
        "the token's issuer (iss) is no longer trusted",
        TokenCluster.caller(authorizer, token).fault());
  }

  @Test
  void aPollForEventsEndsWithItsTenant() {
    RequestContext former = new RequestContext(caller(), "r");
    EventService events =
        new EventService(
            cluster.commands(),
            cluster.node.state,
            (_, _, _) -> "",
            cluster.node.context.printing(),
            this::reuseNameAndReadClock);

    Problem refusal =
        problemOf(() ->
            events.after(former, Optional.empty(), EventFilter.ALL, 10, Duration.ofMinutes(1)));

    assertEquals(Problem.Code.TENANT_NOT_FOUND, refusal.code());
  }

  @Test
  void aCallerReadsOnlyItsOwnEventsAndNoneAfterTheDeletion() {
    RequestContext former = new RequestContext(caller(), "r");
    EventService events =
        new EventService(
            cluster.commands(),
            cluster.node.state,
            (_, _, _) -> "",
            cluster.node.context.printing(),
            () -> 0);
    create(OTHER);
    trust(OTHER, "other-sso");
    var own = events.before(former, Optional.empty(), EventFilter.ALL, 10).events();
    assertEquals(1, own.size());
    assertTrue(own.getFirst().line().contains("shop-sso"), own::toString);

    tenants.deleteTenant(root, SHOP, Precondition.none());

    assertEquals(List.of(), events.before(former, Optional.empty(), EventFilter.ALL, 10).events());
  }

  @Test
  void aWatchOfALeaseEndsWithItsTenant() {
    RequestContext former = new RequestContext(caller(), "r");
    LeaseService leases =
        new LeaseService(
            cluster.commands(),
            cluster.node.state,
            cluster.node.context.shares(),
            new VoterClocks(
                FakePeers.N1,
                _ -> Map.of(),
                Optional::empty,
                cluster.node.clock,
                cluster.node.ticker),
            this::reuseNameAndReadClock);

    Problem refusal =
        problemOf(() -> leases.watch(former, new NamespaceName("job"), 1, Duration.ofMinutes(1)));

    assertEquals(Problem.Code.TENANT_NOT_FOUND, refusal.code());
  }

  /** A long poll reads the clock after it has begun, and before it reads its result. */
  private long reuseNameAndReadClock() {
    tenants.deleteTenant(root, SHOP, Precondition.none());
    cluster.passMillis(1_000);
    create(SHOP);
    trust(SHOP, "successor-sso");
    return 0;
  }

  private Object create(TenantId tenant) {
    return tenants.putTenant(
        root, tenant, TenantLimits.NONE, TenantLimits.Kept.NONE, Precondition.none());
  }

  private void deleteAtLevel10() {
    cluster.node.setFeatureLevel(10);
    tenants.deleteTenant(root, SHOP, Precondition.none());
  }

  /** The entry's name is also its audience. */
  private void trust(TenantId tenant, String name) {
    Grants admin = new Grants(List.of(new Grant(Role.ADMIN)));
    tokenIssuers.put(
        new RequestContext(root.caller().in(tenant), "r"),
        new TokenIssuerName(name),
        new TokenIssuer(ISSUER, name, List.of("RS256"), List.of(), "", admin, RequiredClaims.NONE),
        new JWKSet(key).toString(),
        TokenIssuerService.Omitted.NONE,
        Precondition.none());
  }

  private Caller caller() {
    return TokenCluster.caller(cluster.authorizer, token);
  }

  private List<String> storedNames() {
    return new StoredTokens(cluster.state)
        .tokenIssuers().stream().map(entry -> entry.name().value()).toList();
  }

  private long removalEvents() {
    return cluster.state.read(view -> {
      List<String> lines = new ArrayList<>();
      view.table(EventRecord.TABLE).scanAll((_, event) -> lines.add(event.line()));
      return lines.stream().filter(line -> line.contains("token_issuer.deleted")).count();
    });
  }
}
