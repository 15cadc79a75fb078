package io.tidemark.node.access;

import static io.tidemark.node.access.FakeAccessState.ACME;
import static io.tidemark.node.access.FakeAccessState.START_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.quota.DailyQuota;
import io.tidemark.node.log.TestingClock;
import io.tidemark.node.log.TestingTicker;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class AuthorizerTest {
  private static final Grants ISSUER =
      new Grants(List.of(new Grant(Role.ISSUER, List.of(new NamePattern("orders*")))));
  private static final NamespaceName ORDERS = new NamespaceName("orders");
  private static final NamespaceName REFUNDS = new NamespaceName("refunds");
  private static final long HOUR = 3_600_000;

  private final FakeAccessState state = new FakeAccessState();
  private final TestingTicker ticker = new TestingTicker();
  private final Authorizer authorizer = authorizer();

  private Authorizer authorizer() {
    return Authorizers.ofMember(
        state,
        state,
        state::read,
        state,
        tenant -> (min, wanted) -> new DailyQuota.Share(START_MILLIS, wanted),
        ticker,
        new TestingClock());
  }

  private static Credential present(@Nullable String text, String from) {
    return new Credential(text, InetAddress.ofLiteral(from));
  }

  private static Credential present(ApiKeyText key) {
    return present(key.reveal(), "10.1.2.3");
  }

  private Caller known(ApiKeyText key) {
    return Objects.requireNonNull(authorizer.authenticateCached(present(key)), "not known");
  }

  private Caller identified(ApiKeyText key) {
    if (authorizer.authenticate(present(key)) instanceof Result.Success<Caller>(Caller caller)) {
      return caller;
    }
    throw new AssertionError("authentication is unavailable");
  }

  private Problem.@Nullable Code refusal(Caller caller) {
    Problem refusal = authorizer.refusal(caller, Permission.ISSUE, ORDERS);
    return refusal == null ? null : refusal.code();
  }

  private static Problem problem(Result<?> result) {
    if (result instanceof Result.Failure<?>(Problem problem)) {
      return problem;
    }
    throw new AssertionError("granted: " + result);
  }

  @Test
  void aKeyJustCreatedOnAnotherNodeCostsOneLinearizableRead() {
    ApiKeyText key = state.generateKey();
    state.commit(() -> {
      state.put(FakeAccessState.record(key, TenantId.DEFAULT, ISSUER, 0, List.of()));
      authorizer.renew();
    });
    assertNull(authorizer.authenticateCached(present(key)));
    assertNull(refusal(identified(key)));
    assertNull(refusal(known(key)));
    assertEquals(1, state.linearizableReads);
  }

  @Test
  void aKeyIsNotReportedAsInvalidWhileNoQuorumIsAvailable() {
    ApiKeyText key = state.generateKey();
    state.reachable = false;
    Problem problem = problem(authorizer.authenticate(present(key)));
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertTrue(problem.retryable());
  }

  @Test
  void aRevokedKeyIsCachedAsInvalidForASecondThenLookedUpAgain() {
    ApiKeyText key = state.make(TenantId.DEFAULT, ISSUER);
    assertNull(refusal(known(key)));
    state.remove(key);
    authorizer.renew();
    assertNull(authorizer.authenticateCached(present(key)));
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(key)));
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(known(key)));
    assertEquals(1, state.linearizableReads);
    ticker.advanceMillis(1_000);
    assertNull(authorizer.authenticateCached(present(key)));
  }

  @Test
  void aKeyThatThisClusterNeverGeneratedCostsNoRead() {
    ApiKeyText invented =
        ApiKeyText.of(new AccessKeyId("0123456789abcdef"), new byte[ApiKeyText.SECRET_BYTES]);
    Map<String, String> faults =
        Map.of(
            invented.reveal(),
            "does not belong to this cluster",
            invented.reveal().replace("_0", "_1"),
            "mistyped",
            "eyJhbGciOi",
            "not a signed JWT",
            "",
            "neither a token nor a Tidemark API key");
    faults.forEach((text, fault) -> {
      Caller caller = authorizer.authenticateCached(present(text, "10.1.2.3"));
      assertNotNull(caller, text);
      assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(caller));
      assertTrue(caller.fault().contains(fault), caller.fault());
    });
    assertEquals(0, state.linearizableReads);
  }

  @Test
  void guessedSecretsDoNotOverloadTheLeader() {
    ApiKeyText key = state.make(TenantId.DEFAULT, ISSUER);
    for (int i = 0; i < 200; i++) {
      authorizer.authenticate(present(state.rotated(key)));
    }
    assertEquals(50, state.linearizableReads);
    assertEquals(
        Problem.Code.OVERLOADED,
        problem(authorizer.authenticate(present(state.rotated(key)))).code());
    assertNull(refusal(known(key)));
    ticker.advanceMillis(1_000);
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(state.rotated(key))));
  }

  @Test
  void aCachedKeyStillExpires() {
    ApiKeyText key = state.generateKey();
    state.put(
        FakeAccessState.record(key, TenantId.DEFAULT, ISSUER, START_MILLIS + HOUR, List.of()));
    assertNull(refusal(known(key)));
    long before = authorizer.generation();
    state.millis += HOUR - 1;
    authorizer.sweep();
    assertEquals(before, authorizer.generation());
    state.millis++;
    authorizer.sweep();
    assertNotEquals(before, authorizer.generation());
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(known(key)));
    assertEquals(0, state.linearizableReads);
  }

  @Test
  void thePreviousSecretExpiresWhenTheOverlapEnds() {
    ApiKeyText former = state.make(TenantId.DEFAULT, ISSUER);
    ApiKeyText next = state.rotated(former);
    ApiKeyRecord stored = Objects.requireNonNull(state.key(former.id()));
    assertNull(refusal(known(former)));
    state.put(FakeAccessState.rotated(stored, next, START_MILLIS + HOUR));
    authorizer.renew();
    assertNull(refusal(known(former)));
    assertNull(refusal(known(next)));
    state.millis += HOUR;
    authorizer.sweep();
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(former)));
    assertNull(refusal(known(next)));
  }

  @Test
  void aKeyIsValidOnlyFromItsNetworks() {
    ApiKeyText key = state.make(TenantId.DEFAULT, ISSUER, "10.1.0.0/16", "2001:db8::/32");
    for (String from : List.of("10.1.255.1", "2001:db8::1")) {
      assertNull(
          refusal(
              Objects.requireNonNull(authorizer.authenticateCached(present(key.reveal(), from)))),
          from);
    }
    for (String from : List.of("10.2.0.1", "2001:db9::1", "127.0.0.1")) {
      Caller caller =
          Objects.requireNonNull(authorizer.authenticateCached(present(key.reveal(), from)));
      assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(caller), from);
    }
  }

  @Test
  void requestsWithoutPermissionPassUntilAccessIsEnforced() {
    state.in(AccessMode.OFF);
    authorizer.renew();
    Caller anybody =
        Objects.requireNonNull(authorizer.authenticateCached(present(null, "10.1.2.3")));
    assertNull(refusal(anybody));
    assertEquals(List.of(), authorizer.denials());

    state.in(AccessMode.REPORT);
    authorizer.renew();
    Caller reported =
        Objects.requireNonNull(authorizer.authenticateCached(present(null, "10.1.2.3")));
    assertNull(refusal(reported));
    assertNull(refusal(reported));
    assertEquals(2, authorizer.denials().getFirst().times());
    assertEquals("10.1.2.3", authorizer.denials().getFirst().from());

    state.in(AccessMode.ENFORCE);
    authorizer.renew();
    Caller refused =
        Objects.requireNonNull(authorizer.authenticateCached(present(null, "10.1.2.3")));
    assertEquals(Problem.Code.CREDENTIALS_REQUIRED, refusal(refused));
    ApiKeyText key = state.make(TenantId.DEFAULT, ISSUER);
    assertNull(refusal(known(key)));
    Problem beyond = authorizer.refusal(known(key), Permission.ISSUE, REFUNDS);
    assertEquals(Problem.Code.NOT_ALLOWED, Objects.requireNonNull(beyond).code());
  }

  @ParameterizedTest
  @EnumSource(AccessMode.class)
  void tenantsAreIsolatedInEveryMode(AccessMode mode) {
    state.in(mode);
    state.put(ACME, TenantLimits.NONE);
    authorizer.renew();
    ApiKeyText acme = state.make(ACME, ISSUER);
    ApiKeyText own = state.make(TenantId.DEFAULT, ISSUER);
    ApiKeyText root = state.make(TenantId.DEFAULT, Grants.ROOT);
    assertEquals(ACME, known(acme).tenant());
    assertNull(refusal(known(acme)));
    assertNotNull(authorizer.refusal(known(acme), Permission.ISSUE, REFUNDS));
    Caller anybody =
        Objects.requireNonNull(authorizer.authenticateCached(present(null, "10.1.2.3")));
    for (Caller caller : List.of(anybody, known(own))) {
      assertTrue(
          authorizer.switchTenant(caller, ACME) instanceof Result.Failure<Caller>,
          caller::toString);
    }
    assertTrue(
        authorizer.switchTenant(known(acme), TenantId.DEFAULT) instanceof Result.Failure<Caller>);
    assertTrue(
        authorizer.switchTenant(known(root), ACME) instanceof Result.Success<Caller>(Caller there)
            && there.tenant().equals(ACME));
    assertEquals(
        Problem.Code.TENANT_NOT_FOUND,
        problem(authorizer.switchTenant(known(root), new TenantId("nobody"))).code());
  }

  /** The caller would get IDs from a namespace of the same name and mistake them for its own. */
  @ParameterizedTest
  @EnumSource(AccessMode.class)
  void anExpiredTenantKeyDoesNotFallBackToTheDefaultTenant(AccessMode mode) {
    state.in(mode);
    state.put(ACME, TenantLimits.NONE);
    authorizer.renew();
    ApiKeyText revoked = state.generateKey();
    ApiKeyText expired = state.generateKey();
    state.put(FakeAccessState.record(expired, ACME, ISSUER, START_MILLIS, List.of()));
    ApiKeyText elsewhere = state.make(ACME, ISSUER, "192.0.2.0/24");
    for (ApiKeyText key : List.of(revoked, expired, elsewhere)) {
      assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(key)));
    }
  }

  @Test
  void aNodeThatWasCutOffAllowsOnlyClusterRecovery() {
    state.live = false;
    state.reachable = false;
    for (Permission permission : Permission.values()) {
      boolean goesOn = Set.of(Permission.MONITOR, Permission.OPERATE).contains(permission);
      assertEquals(goesOn, authorizer.isInForce(permission), permission::word);
      assertEquals(goesOn, authorizer.confirm(permission) == null, permission::word);
    }
    state.reachable = true;
    assertNull(authorizer.confirm(Permission.ISSUE));
    assertTrue(authorizer.isInForce(Permission.ISSUE));
  }

  /** Access may have been enforced since the node stopped. */
  @Test
  void anOpenClusterNeedsNoQuorumOnceTheNodeHasCaughtUp() {
    state.in(AccessMode.OFF);
    authorizer.renew();
    state.live = false;
    state.reachable = false;
    assertFalse(authorizer.isInForce(Permission.ISSUE));
    assertTrue(authorizer.isInForce(Permission.OPERATE));
    state.live = true;
    assertTrue(authorizer.isInForce(Permission.ISSUE));
    state.live = false;
    assertTrue(authorizer.isInForce(Permission.ISSUE));
    state.in(AccessMode.ENFORCE);
    authorizer.renew();
    assertFalse(authorizer.isInForce(Permission.ISSUE));
  }

  @Test
  void aNodeWithoutDataAllowsOnlyMonitoringUntilItHasCaughtUp() {
    state.in(AccessMode.OFF);
    state.millis = 0;
    state.live = false;
    Authorizer joining = authorizer();
    state.millis = START_MILLIS;
    for (Permission permission : Permission.values()) {
      assertEquals(
          permission == Permission.MONITOR, joining.isInForce(permission), permission::word);
    }
  }

  @Test
  void aRootKeyConsumesTheTenantsQuota() {
    state.put(ACME, new TenantLimits(10, 0, 0));
    ApiKeyText root = state.make(TenantId.DEFAULT, Grants.ROOT);
    Caller there =
        authorizer.switchTenant(known(root), ACME) instanceof Result.Success<Caller>(Caller caller)
            ? caller
            : Caller.ANYONE;
    assertTrue(there.quota().take(10) instanceof Result.Success<Long>);
    ApiKeyText acme = state.make(ACME, ISSUER);
    assertEquals(Problem.Code.LIMIT_REACHED, problem(known(acme).quota().take(1)).code());
    assertTrue(known(root).quota().take(1) instanceof Result.Success<Long>);
  }

  @Test
  void eachUsedKeyIsReportedOnlyOnce() {
    ApiKeyText key = state.make(TenantId.DEFAULT, ISSUER);
    assertNull(refusal(known(key)));
    assertEquals(Set.of(key.id()), authorizer.takeUsed());
    assertEquals(Set.of(), authorizer.takeUsed());
  }
}
