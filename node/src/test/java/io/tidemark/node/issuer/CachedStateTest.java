package io.tidemark.node.issuer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessCommand;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TokenCommand;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceCommand;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.access.ApiKeyGenerator;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.issuer.feed.FakeVoter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CachedStateTest implements CachedState.Listener {
  private static final String NONCE = "secret";
  private static final NamespaceKey ORDERS = FakeVoter.key("orders");
  private static final NamespaceRule ULID = NamespaceRule.of(Kind.ULID);

  private final FakeVoter voter = new FakeVoter();
  private final long incarnation = voter.register(NONCE);
  private final CachedState state = new CachedState();
  private final List<String> heard = new ArrayList<>();
  private long indexWhenHeard;

  @BeforeEach
  void pollFirst() {
    poll();
    state.notifyOfChanges(this);
  }

  private void poll() {
    IssuerPoll.Response response =
        voter.service.poll(state.request(incarnation, NONCE, false, 1_000)).join();
    if (response.verdict() == IssuerPoll.Verdict.ACCESS_CHANGED) {
      response = voter.service.poll(state.request(incarnation, NONCE, true, 1_000)).join();
    }
    state.apply(Objects.requireNonNull(response.update()), voter.cluster());
  }

  private void hear(String what) {
    heard.add(what);
    indexWhenHeard = state.appliedIndex();
  }

  @Override
  public void namespaceChanged(NamespaceKey key) {
    hear(key.name() + (state.isAbsent(key) ? " is absent" : " changed"));
  }

  @Override
  public void allNamespacesChanged() {
    hear("all");
  }

  @Override
  public void accessChanged() {
    hear("access");
  }

  private void loadOrders() {
    voter.put("orders", ULID);
    assertNull(state.namespace(ORDERS));
    assertFalse(state.isAbsent(ORDERS));
    poll();
    assertEquals(ULID, Objects.requireNonNull(state.namespace(ORDERS)).rule());
    heard.clear();
  }

  @Test
  void aChangeIsStoredThenReportedAndOnlyThenAcknowledged() {
    loadOrders();
    long deleted =
        voter.commit(new NamespaceCommand.DeleteNamespace(ORDERS.name(), Precondition.none()));
    poll();

    assertEquals(List.of("orders is absent"), heard);
    assertTrue(indexWhenHeard < deleted);
    assertEquals(deleted, state.appliedIndex());
  }

  @Test
  void aPollWithoutChangesDropsNothing() {
    loadOrders();
    voter.commit(new IncarnationCommand.ReportClock());
    poll();

    assertEquals(List.of(), heard);
    assertNotNull(state.namespace(ORDERS));
  }

  @Test
  void aGapDropsAllRulesHoldingsAndCallers() {
    loadOrders();
    voter.commit(new NamespaceCommand.DeleteNamespace(ORDERS.name(), Precondition.none()));
    voter.feed.stateReplaced(voter.cluster());
    poll();

    assertEquals(List.of("all", "access"), heard);
    assertNull(state.namespace(ORDERS));
  }

  @Test
  void aNewTenantGetsItsImplicitNamespace() {
    NamespaceKey implicit = new NamespaceKey(new TenantId("acme"), NamespaceName.DEFAULT);
    assertNull(state.namespace(implicit));
    poll();
    assertTrue(state.isAbsent(implicit));

    voter.putTenant("acme");
    poll();
    assertTrue(state.hasTenants());
    assertNull(state.namespace(implicit));
    poll();
    assertNotNull(state.namespace(implicit));
  }

  @Test
  void aMadeUpKeyIsAbsentWithoutAPoll() {
    AccessKeyId id = new AccessKeyId("0123456789abcdef");

    assertNull(state.key(id));
    assertTrue(state.isAbsent(id));
    assertEquals(List.of(), state.request(incarnation, NONCE, true, 1).keys());
  }

  private AccessKeyId loadKey(Grants grants) {
    voter.putTenant("acme");
    ApiKeyText key = new ApiKeyGenerator(voter.secret, new SecureRandom()).generate();
    voter.commitAsRoot(
        new AccessCommand.CreateKey(key.id(), key.hash(), "", grants, List.of(), 0, 0));
    assertNull(state.key(key.id()));
    poll();
    assertNotNull(state.key(key.id()));
    heard.clear();
    return key.id();
  }

  @Test
  void aPollBringsOnlyTheTenantsAndKeysThatChanged() {
    AccessKeyId key = loadKey(new Grants(List.of(new Grant(Role.ISSUER))));
    TenantId shop = new TenantId("shop");
    voter.commitAsRoot(new AccessCommand.PutTenant(shop, TenantLimits.NONE));
    voter.commitAsRoot(new AccessCommand.RevokeKey(key));

    IssuerPoll.Update update =
        Objects.requireNonNull(
            voter.service.poll(state.request(incarnation, NONCE, false, 1_000)).join().update());
    assertEquals(1, Objects.requireNonNull(update.access()).tenants().size());
    state.apply(update, voter.cluster());
    assertEquals(List.of("access"), heard);
    assertTrue(state.isAbsent(key));
    assertNotNull(state.tenant(shop));
    assertNotNull(state.tenant(new TenantId("acme")));

    voter.commitAsRoot(new AccessCommand.DeleteTenant(shop));
    poll();
    assertNull(state.tenant(shop));
  }

  @Test
  void aResetOfTheRootKeyRemovesTheOtherRootKeys() {
    AccessKeyId key = loadKey(Grants.ROOT);
    voter.putTenant("acme"); // It resets the root key first.
    poll();
    assertTrue(state.isAbsent(key));
  }

  @Test
  void aRevocationThatTheVoterHasForgottenStillArrives() {
    AccessKeyId key = loadKey(Grants.ROOT);
    voter.commitAsRoot(new AccessCommand.RevokeKey(key));
    for (int i = 0; i < 1_000; i++) {
      voter.commitAsRoot(new AccessCommand.PutTenant(new TenantId("t" + i), TenantLimits.NONE));
    }
    poll();
    assertTrue(state.isAbsent(key));
    assertEquals(List.of("access"), heard);
  }

  @Test
  void aKeyThatIsNotReloadedWithAllSettingsIsForgotten() {
    AccessKeyId key = loadKey(Grants.ROOT);
    var withoutKeys =
        new IssuerPoll.Request(
            incarnation, NONCE, state.appliedIndex(), List.of(), List.of(), true, true, 1_000);
    state.apply(
        Objects.requireNonNull(voter.service.poll(withoutKeys).join().update()), voter.cluster());
    assertNull(state.key(key));
    assertFalse(state.isAbsent(key));
  }

  @Test
  void aNewSigningKeyArrives() {
    AccessKeyId id = new AccessKeyId("0123456789abcdef");
    voter.commit(new TokenCommand.RegisterSigningKey(id, "public"));
    poll();
    assertNotNull(state.signingKey(id));
  }
}
