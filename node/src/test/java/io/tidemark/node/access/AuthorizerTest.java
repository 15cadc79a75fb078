package io.tidemark.node.access;

import static io.tidemark.node.access.FakeAccessState.ACME;
import static io.tidemark.node.access.FakeAccessState.START_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.KeyId;
import io.tidemark.access.KeyText;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Permission;
import io.tidemark.access.Role;
import io.tidemark.core.access.KeyRecord;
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
  private final Authorizer gate = gate();

  private Authorizer gate() {
    return new Authorizer(
        state,
        state,
        state::read,
        state,
        tenant -> (min, wanted) -> Result.of(new DailyQuota.Share(START_MILLIS, wanted)),
        ticker,
        new TestingClock());
  }

  private static Credential shown(@Nullable String text, String from) {
    return new Credential(text, InetAddress.ofLiteral(from));
  }

  private static Credential shown(KeyText key) {
    return shown(key.reveal(), "10.1.2.3");
  }

  private Caller known(KeyText key) {
    return Objects.requireNonNull(gate.authenticateCached(shown(key)), "not known");
  }

  private Caller identified(KeyText key) {
    if (gate.authenticate(shown(key)) instanceof Result.Success<Caller>(Caller caller)) {
      return caller;
    }
    throw new AssertionError("authentication is unavailable");
  }

  private Problem.@Nullable Code refusal(Caller caller) {
    Problem refusal = gate.refusal(caller, Permission.ISSUE, ORDERS);
    return refusal == null ? null : refusal.code();
  }

  private static Problem problem(Result<?> answer) {
    if (answer instanceof Result.Failure<?>(Problem problem)) {
      return problem;
    }
    throw new AssertionError("granted: " + answer);
  }

  @Test
  void aKeyJustCreatedOnAnotherNodeCostsOneLinearizableRead() {
    KeyText key = state.draw();
    state.commit(
        () -> {
          state.put(FakeAccessState.record(key, TenantId.DEFAULT, ISSUER, 0, List.of()));
          gate.renew();
        });
    assertNull(gate.authenticateCached(shown(key)));
    assertNull(refusal(identified(key)));
    assertNull(refusal(known(key)));
    assertEquals(1, state.looks);
  }

  @Test
  void aKeyIsNotReportedAsInvalidWhileNoQuorumIsAvailable() {
    KeyText key = state.draw();
    state.reachable = false;
    Problem problem = problem(gate.authenticate(shown(key)));
    assertEquals(Problem.Code.NO_QUORUM, problem.code());
    assertTrue(problem.retryable());
  }

  @Test
  void aRevokedKeyIsCachedAsInvalidForASecondThenLookedUpAgain() {
    KeyText key = state.make(TenantId.DEFAULT, ISSUER);
    assertNull(refusal(known(key)));
    state.remove(key);
    gate.renew();
    assertNull(gate.authenticateCached(shown(key)));
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(key)));
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(known(key)));
    assertEquals(1, state.looks);
    ticker.advanceMillis(1_000);
    assertNull(gate.authenticateCached(shown(key)));
  }

  @Test
  void aKeyThatThisClusterNeverGeneratedCostsNoRead() {
    KeyText invented = KeyText.of(new KeyId("0123456789abcdef"), new byte[KeyText.SECRET_BYTES]);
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
    faults.forEach(
        (text, fault) -> {
          Caller caller = gate.authenticateCached(shown(text, "10.1.2.3"));
          assertNotNull(caller, text);
          assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(caller));
          assertTrue(caller.fault().contains(fault), caller.fault());
        });
    assertEquals(0, state.looks);
  }

  @Test
  void guessedSecretsDoNotOverloadTheLeader() {
    KeyText key = state.make(TenantId.DEFAULT, ISSUER);
    for (int i = 0; i < 200; i++) {
      gate.authenticate(shown(state.rotated(key)));
    }
    assertEquals(50, state.looks);
    assertEquals(
        Problem.Code.OVERLOADED, problem(gate.authenticate(shown(state.rotated(key)))).code());
    assertNull(refusal(known(key)));
    ticker.advanceMillis(1_000);
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(state.rotated(key))));
  }

  @Test
  void aCachedKeyStillExpires() {
    KeyText key = state.draw();
    state.put(
        FakeAccessState.record(key, TenantId.DEFAULT, ISSUER, START_MILLIS + HOUR, List.of()));
    assertNull(refusal(known(key)));
    long before = gate.generation();
    state.millis += HOUR - 1;
    gate.sweep();
    assertEquals(before, gate.generation());
    state.millis++;
    gate.sweep();
    assertNotEquals(before, gate.generation());
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(known(key)));
    assertEquals(0, state.looks);
  }

  @Test
  void thePreviousSecretExpiresWhenTheOverlapEnds() {
    KeyText former = state.make(TenantId.DEFAULT, ISSUER);
    KeyText next = state.rotated(former);
    KeyRecord stored = Objects.requireNonNull(state.key(former.id()));
    assertNull(refusal(known(former)));
    state.put(FakeAccessState.rotated(stored, next, START_MILLIS + HOUR));
    gate.renew();
    assertNull(refusal(known(former)));
    assertNull(refusal(known(next)));
    state.millis += HOUR;
    gate.sweep();
    assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(former)));
    assertNull(refusal(known(next)));
  }

  @Test
  void aKeyIsValidOnlyFromItsNetworks() {
    KeyText key = state.make(TenantId.DEFAULT, ISSUER, "10.1.0.0/16", "2001:db8::/32");
    for (String from : List.of("10.1.255.1", "2001:db8::1")) {
      assertNull(
          refusal(Objects.requireNonNull(gate.authenticateCached(shown(key.reveal(), from)))),
          from);
    }
    for (String from : List.of("10.2.0.1", "2001:db9::1", "127.0.0.1")) {
      Caller caller = Objects.requireNonNull(gate.authenticateCached(shown(key.reveal(), from)));
      assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(caller), from);
    }
  }

  @Test
  void requestsWithoutPermissionPassUntilAccessIsEnforced() {
    state.in(AccessMode.OFF);
    gate.renew();
    Caller anybody = Objects.requireNonNull(gate.authenticateCached(shown(null, "10.1.2.3")));
    assertNull(refusal(anybody));
    assertEquals(List.of(), gate.denials());

    state.in(AccessMode.REPORT);
    gate.renew();
    Caller reported = Objects.requireNonNull(gate.authenticateCached(shown(null, "10.1.2.3")));
    assertNull(refusal(reported));
    assertNull(refusal(reported));
    assertEquals(2, gate.denials().getFirst().times());
    assertEquals("10.1.2.3", gate.denials().getFirst().from());

    state.in(AccessMode.ENFORCE);
    gate.renew();
    Caller refused = Objects.requireNonNull(gate.authenticateCached(shown(null, "10.1.2.3")));
    assertEquals(Problem.Code.CREDENTIALS_REQUIRED, refusal(refused));
    KeyText key = state.make(TenantId.DEFAULT, ISSUER);
    assertNull(refusal(known(key)));
    Problem beyond = gate.refusal(known(key), Permission.ISSUE, REFUNDS);
    assertEquals(Problem.Code.NOT_ALLOWED, Objects.requireNonNull(beyond).code());
  }

  @ParameterizedTest
  @EnumSource(AccessMode.class)
  void tenantsAreIsolatedInEveryMode(AccessMode mode) {
    state.in(mode);
    state.put(ACME, TenantLimits.NONE);
    gate.renew();
    KeyText acme = state.make(ACME, ISSUER);
    KeyText own = state.make(TenantId.DEFAULT, ISSUER);
    KeyText root = state.make(TenantId.DEFAULT, Grants.ROOT);
    assertEquals(ACME, known(acme).tenant());
    assertNull(refusal(known(acme)));
    assertNotNull(gate.refusal(known(acme), Permission.ISSUE, REFUNDS));
    Caller anybody = Objects.requireNonNull(gate.authenticateCached(shown(null, "10.1.2.3")));
    for (Caller caller : List.of(anybody, known(own))) {
      assertTrue(
          gate.switchTenant(caller, ACME) instanceof Result.Failure<Caller>, caller::toString);
    }
    assertTrue(gate.switchTenant(known(acme), TenantId.DEFAULT) instanceof Result.Failure<Caller>);
    assertTrue(
        gate.switchTenant(known(root), ACME) instanceof Result.Success<Caller>(Caller there)
            && there.tenant().equals(ACME));
    assertEquals(
        Problem.Code.TENANT_NOT_FOUND,
        problem(gate.switchTenant(known(root), new TenantId("nobody"))).code());
  }

  /** The caller would get IDs from a namespace of the same name and mistake them for its own. */
  @ParameterizedTest
  @EnumSource(AccessMode.class)
  void anExpiredTenantKeyDoesNotFallBackToTheDefaultTenant(AccessMode mode) {
    state.in(mode);
    state.put(ACME, TenantLimits.NONE);
    gate.renew();
    KeyText revoked = state.draw();
    KeyText expired = state.draw();
    state.put(FakeAccessState.record(expired, ACME, ISSUER, START_MILLIS, List.of()));
    KeyText elsewhere = state.make(ACME, ISSUER, "192.0.2.0/24");
    for (KeyText key : List.of(revoked, expired, elsewhere)) {
      assertEquals(Problem.Code.CREDENTIALS_INVALID, refusal(identified(key)));
    }
  }

  @Test
  void aNodeThatWasCutOffAllowsOnlyClusterRecovery() {
    state.live = false;
    state.reachable = false;
    for (Permission permission : Permission.values()) {
      boolean goesOn = Set.of(Permission.MONITOR, Permission.OPERATE).contains(permission);
      assertEquals(goesOn, gate.isInForce(permission), permission::word);
      assertEquals(goesOn, gate.confirm(permission) == null, permission::word);
    }
    state.reachable = true;
    assertNull(gate.confirm(Permission.ISSUE));
    assertTrue(gate.isInForce(Permission.ISSUE));
  }

  /** Access may have been enforced since the node stopped. */
  @Test
  void anOpenClusterNeedsNoQuorumOnceTheNodeHasCaughtUp() {
    state.in(AccessMode.OFF);
    gate.renew();
    state.live = false;
    state.reachable = false;
    assertFalse(gate.isInForce(Permission.ISSUE));
    assertTrue(gate.isInForce(Permission.OPERATE));
    state.live = true;
    assertTrue(gate.isInForce(Permission.ISSUE));
    state.live = false;
    assertTrue(gate.isInForce(Permission.ISSUE));
    state.in(AccessMode.ENFORCE);
    gate.renew();
    assertFalse(gate.isInForce(Permission.ISSUE));
  }

  @Test
  void aNodeWithoutDataAllowsOnlyMonitoringUntilItHasCaughtUp() {
    state.in(AccessMode.OFF);
    state.millis = 0;
    state.live = false;
    Authorizer joining = gate();
    state.millis = START_MILLIS;
    for (Permission permission : Permission.values()) {
      assertEquals(
          permission == Permission.MONITOR, joining.isInForce(permission), permission::word);
    }
  }

  @Test
  void aRootKeyConsumesTheTenantsQuota() {
    state.put(ACME, new TenantLimits(10, 0, 0));
    KeyText root = state.make(TenantId.DEFAULT, Grants.ROOT);
    Caller there =
        gate.switchTenant(known(root), ACME) instanceof Result.Success<Caller>(Caller caller)
            ? caller
            : Caller.ANYONE;
    assertTrue(there.quota().take(10) instanceof Result.Success<Long>);
    KeyText acme = state.make(ACME, ISSUER);
    assertEquals(Problem.Code.LIMIT_REACHED, problem(known(acme).quota().take(1)).code());
    assertTrue(known(root).quota().take(1) instanceof Result.Success<Long>);
  }

  @Test
  void eachUsedKeyIsReportedOnlyOnce() {
    KeyText key = state.make(TenantId.DEFAULT, ISSUER);
    assertNull(refusal(known(key)));
    assertEquals(Set.of(key.id()), gate.takeUsed());
    assertEquals(Set.of(), gate.takeUsed());
  }
}
