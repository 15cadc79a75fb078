package io.tidemark.core.access;

import static io.tidemark.core.TestCluster.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.AccessKeyId;
import io.tidemark.access.AccessMode;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Principal;
import io.tidemark.access.Role;
import io.tidemark.access.SecretHash;
import io.tidemark.core.TestCluster;
import io.tidemark.core.TestProcess;
import io.tidemark.core.command.Command;
import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.limit.TableLimits;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class AccessRulesTest {
  private static final TenantId ACME = new TenantId("acme");
  private static final Grants ADMIN = new Grants(List.of(new Grant(Role.ADMIN)));
  private static final Grants ISSUER =
      new Grants(List.of(new Grant(Role.ISSUER, List.of(new NamePattern("orders*")))));
  private static final long DAY = 86_400_000;

  private final TestCluster cluster = TestCluster.withTime();
  private final TestProcess n1 = cluster.start("n1");
  private final AccessKeyId root = id("root");

  private static AccessKeyId id(String text) {
    return new AccessKeyId((text + "0000000000000000").substring(0, AccessKeyId.LENGTH));
  }

  private static SecretHash secret(String text) {
    return SecretHash.of(text);
  }

  private static AccessCommand create(String name, Grants grants) {
    return new AccessCommand.CreateKey(id(name), secret(name), name, grants, List.of(), 0, 0);
  }

  private Outcome propose(Principal principal, TenantId tenant, Command command) {
    return propose(principal, tenant, cluster.nextNonce(), command);
  }

  private Outcome propose(Principal principal, TenantId tenant, long nonce, Command command) {
    return cluster
        .apply(
            new Envelope(
                n1.node(),
                n1.incarnation(),
                cluster.nowMillis(),
                nonce,
                tenant,
                principal.text(),
                "r-1",
                command.featureLevel(),
                command))
        .outcome();
  }

  private Outcome byRoot(Command command) {
    return propose(Principal.of(root), TenantId.DEFAULT, command);
  }

  private void makeRoot() {
    assertInstanceOf(
        AccessOutcome.ApiKeyStored.class,
        propose(
            Principal.ofDisk("n1"),
            TenantId.DEFAULT,
            new AccessCommand.ResetRootKey(root, secret("root"))));
  }

  private @Nullable ApiKeyRecord stored(String name) {
    return cluster.find(view -> view.table(ApiKeyRecord.TABLE).get(id(name))).orElse(null);
  }

  private AccessRecord access() {
    return cluster.store.read(AccessRecord::of);
  }

  @Test
  void anonymousCallersCannotCreateKeysWhileAccessIsOpen() {
    for (Principal caller :
        List.of(Principal.ANONYMOUS, Principal.of(id("nobody")), Principal.ofDisk("n1"))) {
      assertRejected(
          RejectionReason.NOT_ALLOWED,
          propose(caller, TenantId.DEFAULT, create("mine", Grants.ROOT)));
      assertRejected(
          RejectionReason.NOT_ALLOWED,
          propose(caller, TenantId.DEFAULT, new AccessCommand.SetAccessMode(AccessMode.ENFORCE)));
    }
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        propose(
            Principal.ofDisk("n2"),
            TenantId.DEFAULT,
            new AccessCommand.ResetRootKey(root, secret("root"))));
    assertEquals(AccessRecord.OPEN, access());
  }

  @Test
  void aRootKeyResetFromDiskReplacesAllRootKeys() {
    makeRoot();
    byRoot(create("other", Grants.ROOT));
    assertEquals(List.of(root, id("other")), access().roots());

    AccessKeyId next = id("next");
    propose(
        Principal.ofDisk("n1"),
        TenantId.DEFAULT,
        new AccessCommand.ResetRootKey(next, secret("next")));

    assertEquals(List.of(next), access().roots());
    assertNull(stored("root"));
    assertNull(stored("other"));
  }

  @Test
  void aCallerCannotGrantMoreThanItHas() {
    makeRoot();
    byRoot(new AccessCommand.PutTenant(ACME, TenantLimits.NONE));
    propose(Principal.of(root), ACME, create("admin", ADMIN));
    Principal admin = Principal.of(id("admin"));

    assertInstanceOf(
        AccessOutcome.ApiKeyStored.class, propose(admin, ACME, create("shop", ISSUER)));
    assertRejected(RejectionReason.NOT_ALLOWED, propose(admin, ACME, create("mine", Grants.ROOT)));
    assertRejected(
        RejectionReason.NOT_ALLOWED, propose(admin, TenantId.DEFAULT, create("mine", ISSUER)));
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        propose(Principal.of(id("shop")), ACME, create("mine", ISSUER)));
    assertRejected(
        RejectionReason.KEY_NOT_FOUND, propose(admin, ACME, new AccessCommand.RevokeKey(root)));
  }

  /** A command may be in flight when its key is revoked. */
  @Test
  void commandsFromARevokedKeyAreRejected() {
    makeRoot();
    byRoot(create("admin", ADMIN));
    Principal admin = Principal.of(id("admin"));
    assertInstanceOf(
        AccessOutcome.ApiKeyRevoked.class, byRoot(new AccessCommand.RevokeKey(id("admin"))));

    cluster.assertRejectedWithoutTrace(
        RejectionReason.NOT_ALLOWED,
        () -> propose(admin, TenantId.DEFAULT, create("backdoor", ISSUER)));
  }

  @Test
  void aKeyExpiresOnTimeAndItsPreviousSecretExpiresEarlier() {
    makeRoot();
    AccessCommand command =
        new AccessCommand.CreateKey(
            id("shop"), secret("old"), "", ADMIN, List.of("10.0.0.0/8"), 5, 10 * DAY);
    assertInstanceOf(AccessOutcome.ApiKeyStored.class, byRoot(command));
    byRoot(new AccessCommand.RotateKey(id("shop"), secret("new"), DAY));

    ApiKeyRecord key = stored("shop");
    assertTrue(key != null);
    long now = cluster.nowMillis();
    assertTrue(key.accepts(secret("old"), now));
    assertTrue(key.accepts(secret("new"), now));
    assertFalse(key.accepts(secret("other"), now));
    assertFalse(key.accepts(secret("old"), now + DAY));
    assertTrue(key.accepts(secret("new"), now + 10 * DAY - 1));
    assertFalse(key.accepts(secret("new"), now + 10 * DAY));
    assertEquals(now + DAY, key.endOf(secret("old")));
    assertEquals(now + 10 * DAY, key.endOf(secret("new")));

    cluster.passMillis(10 * DAY);
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        propose(Principal.of(id("shop")), TenantId.DEFAULT, create("late", ISSUER)));
  }

  @Test
  void theLastNonExpiringRootKeyCannotBeRevokedWhileAccessIsEnforced() {
    makeRoot();
    long generation = access().generation();
    byRoot(new AccessCommand.SetAccessMode(AccessMode.ENFORCE));
    assertEquals(AccessMode.ENFORCE, access().mode());
    assertTrue(access().generation() > generation);

    byRoot(
        new AccessCommand.CreateKey(
            id("short"), secret("short"), "", Grants.ROOT, List.of(), 0, DAY));
    assertRejected(RejectionReason.LAST_ROOT_KEY, byRoot(new AccessCommand.RevokeKey(root)));
    byRoot(create("other", Grants.ROOT));
    assertInstanceOf(AccessOutcome.ApiKeyRevoked.class, byRoot(new AccessCommand.RevokeKey(root)));
  }

  @Test
  void aRetriedChangeIsAppliedOnlyOnce() {
    makeRoot();
    long nonce = cluster.nextNonce();
    Principal by = Principal.of(root);
    Outcome first = propose(by, TenantId.DEFAULT, nonce, create("shop", ISSUER));
    assertEquals(first, propose(by, TenantId.DEFAULT, nonce, create("shop", ISSUER)));
    long rotating = cluster.nextNonce();
    AccessCommand rotation = new AccessCommand.RotateKey(id("shop"), secret("next"), 0);
    Outcome rotated = propose(by, TenantId.DEFAULT, rotating, rotation);
    assertEquals(rotated, propose(by, TenantId.DEFAULT, rotating, rotation));
    assertEquals(2, cluster.find(view -> TenantRecord.of(view, TenantId.DEFAULT)).get().keys());
  }

  /** Replicated time may be behind the clock of the node that received the request. */
  @Test
  void aSecretRotatedWithoutAnOverlapExpiresImmediately() {
    makeRoot();
    byRoot(create("shop", ISSUER));
    byRoot(new AccessCommand.RotateKey(id("shop"), secret("next"), 0));
    ApiKeyRecord key = stored("shop");
    assertTrue(key != null);
    assertFalse(key.accepts(secret("shop"), cluster.nowMillis() - 1));
    assertTrue(key.accepts(secret("next"), cluster.nowMillis() - 1));
  }

  @Test
  void bootstrappingInEnforcedModeHappensOnlyOnce() {
    AccessCommand bootstrap = new AccessCommand.BootstrapAccess(root, secret("root"));
    Outcome founded = propose(Principal.ANONYMOUS, TenantId.DEFAULT, bootstrap);
    assertEquals(new AccessOutcome.AccessSet(access()), founded);
    assertEquals(AccessMode.ENFORCE, access().mode());
    assertEquals(List.of(root), access().roots());

    Outcome again =
        propose(
            Principal.ANONYMOUS,
            TenantId.DEFAULT,
            new AccessCommand.BootstrapAccess(id("thief"), secret("thief")));
    assertEquals(founded, again);
    assertNull(stored("thief"));
  }

  @Test
  void aRestoredNodeEnforcesAccessWithoutRevivingARotatedSecret() {
    makeRoot();
    byRoot(new AccessCommand.RotateKey(root, secret("next"), 0));
    AccessCommand bootstrap = new AccessCommand.BootstrapAccess(root, secret("root"));

    propose(Principal.ANONYMOUS, TenantId.DEFAULT, bootstrap);
    cluster.changeFeatureLevel(FeatureLevel.ENFORCED_RESTORES - 1);
    propose(Principal.ofDisk("n1"), TenantId.DEFAULT, bootstrap);
    assertEquals(AccessMode.OFF, access().mode());

    cluster.changeFeatureLevel(FeatureLevel.ENFORCED_RESTORES);
    propose(Principal.ofDisk("n1"), TenantId.DEFAULT, bootstrap);
    assertEquals(AccessMode.ENFORCE, access().mode());
    assertEquals(List.of(root), access().roots());
    ApiKeyRecord key = stored("root");
    assertTrue(key != null && !key.accepts(secret("root"), cluster.nowMillis()));
  }

  @ParameterizedTest
  @EnumSource(names = {"OFF", "REPORT"})
  void aRestoredNodeEnforcesAccessWithoutRevivingARevokedKey(AccessMode mode) {
    makeRoot();
    byRoot(new AccessCommand.SetAccessMode(mode));
    byRoot(create("next", Grants.ROOT));
    assertInstanceOf(AccessOutcome.ApiKeyRevoked.class, byRoot(new AccessCommand.RevokeKey(root)));

    propose(
        Principal.ofDisk("n1"),
        TenantId.DEFAULT,
        new AccessCommand.BootstrapAccess(root, secret("root")));
    assertEquals(AccessMode.ENFORCE, access().mode());
    assertEquals(List.of(id("next")), access().roots());
    assertNull(stored("root"));
  }

  @Test
  void aRestoredClusterWhoseLastRootKeyWasRevokedIsClosedUntilAReset() {
    makeRoot();
    assertInstanceOf(AccessOutcome.ApiKeyRevoked.class, byRoot(new AccessCommand.RevokeKey(root)));

    Principal disk = Principal.ofDisk("n1");
    propose(disk, TenantId.DEFAULT, new AccessCommand.BootstrapAccess(root, secret("root")));
    assertEquals(AccessMode.ENFORCE, access().mode());
    assertNull(stored("root"));

    propose(disk, TenantId.DEFAULT, new AccessCommand.ResetRootKey(id("next"), secret("next")));
    assertEquals(List.of(id("next")), access().roots());
  }

  @Test
  void keyUsageIsRecordedPerHourAndDoesNotTriggerReauthorization() {
    makeRoot();
    AccessRecord before = access();
    propose(
        Principal.ANONYMOUS,
        TenantId.DEFAULT,
        new AccessCommand.NoteKeyUse(List.of(root, id("gone"))));
    ApiKeyRecord key = stored("root");
    assertTrue(key != null && key.usedMillis() % 3_600_000 == 0 && key.usedMillis() > 0);
    assertEquals(before, access());
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "ROOT",
        "OPERATOR",
        "MONITOR",
        "CLUSTER_AUDITOR",
        "BACKUP",
        "CONFIG_READER",
        "CONFIG_WRITER"
      })
  void clusterWideRolesAreGrantedInTheDefaultTenantOnly(Role role) {
    makeRoot();
    byRoot(new AccessCommand.PutTenant(ACME, TenantLimits.NONE));
    Grants grants = new Grants(List.of(new Grant(Role.ISSUER), new Grant(role)));
    assertRejected(
        RejectionReason.NOT_ALLOWED, propose(Principal.of(root), ACME, create("wide", grants)));
    byRoot(create("admin", ADMIN));
    assertRejected(
        RejectionReason.NOT_ALLOWED,
        propose(Principal.of(id("admin")), TenantId.DEFAULT, create("wide", grants)));
    assertInstanceOf(AccessOutcome.ApiKeyStored.class, byRoot(create("wide", grants)));
  }

  @Test
  void aTenantsOperatorKeyFromLevel5CannotBeCopiedOrRotated() {
    makeRoot();
    byRoot(new AccessCommand.PutTenant(ACME, TenantLimits.NONE));
    Grants operator = new Grants(List.of(new Grant(Role.ADMIN), new Grant(Role.OPERATOR)));
    Principal old = Principal.of(id("old"));
    Command rotation = new AccessCommand.RotateKey(id("old"), secret("next"), 0);
    Command trust =
        new TokenCommand.PutTokenIssuer(
            new TokenIssuerName("ci"),
            new TokenIssuer(
                "i", "a", List.of("ES256"), List.of(), "", operator, RequiredClaims.NONE),
            List.of("k"),
            false,
            false);
    cluster.changeFeatureLevel(FeatureLevel.CLUSTER_ROLES - 1);
    propose(Principal.of(root), ACME, create("old", operator));
    assertInstanceOf(AccessOutcome.ApiKeyStored.class, propose(old, ACME, rotation));
    assertInstanceOf(
        TokenOutcome.TokenIssuerStored.class, propose(Principal.of(root), ACME, trust));

    cluster.changeFeatureLevel(FeatureLevel.CLUSTER_ROLES);
    assertRejected(RejectionReason.NOT_ALLOWED, propose(old, ACME, create("copy", operator)));
    assertRejected(RejectionReason.NOT_ALLOWED, propose(old, ACME, rotation));
    assertRejected(RejectionReason.NOT_ALLOWED, propose(Principal.of(root), ACME, trust));
    assertInstanceOf(AccessOutcome.ApiKeyStored.class, propose(old, ACME, create("admin", ADMIN)));
    assertInstanceOf(
        AccessOutcome.ApiKeyRevoked.class,
        propose(Principal.of(root), ACME, new AccessCommand.RevokeKey(id("old"))));
  }

  private List<AccessKeyId> listed(TenantId tenant, @Nullable AccessKeyId after, int limit) {
    return cluster.store.read(view -> KeyOfTenant.list(view, tenant, after, limit)).stream()
        .map(ApiKeyRecord::id)
        .toList();
  }

  @Test
  void keysFromBeforeTheIndexAreListedAndThenIndexed() {
    TenantId shop = new TenantId("shop");
    cluster.changeFeatureLevel(FeatureLevel.MANY_TENANTS - 1);
    makeRoot();
    byRoot(new AccessCommand.PutTenant(shop, TenantLimits.NONE));
    for (String name : List.of("a", "b", "d")) {
      propose(Principal.of(root), shop, create(name, ISSUER));
    }
    cluster.changeFeatureLevel(FeatureLevel.MANY_TENANTS);
    propose(Principal.of(root), shop, new AccessCommand.RevokeKey(id("b")));
    assertEquals(List.of(id("d")), listed(shop, id("a"), 9));

    propose(Principal.of(root), shop, create("c", ISSUER));
    assertEquals(4L, cluster.store.<Long>read(view -> view.table(KeyOfTenant.TABLE).rows()));
    assertEquals(List.of(id("c")), listed(shop, id("a"), 1));
    assertEquals(List.of(root), listed(TenantId.DEFAULT, null, 9));

    propose(Principal.of(root), shop, new AccessCommand.RevokeKey(id("c")));
    assertEquals(3L, cluster.store.<Long>read(view -> view.table(KeyOfTenant.TABLE).rows()));
    assertEquals(List.of(id("a"), id("d")), listed(shop, null, 9));
  }

  @Test
  void theLimitOfTenantsRisesWithTheFeatureLevel() {
    cluster.changeFeatureLevel(FeatureLevel.MANY_TENANTS - 1);
    makeRoot();
    cluster.corrupt(tables -> {
      for (int i = 1; i < 8_000; i++) {
        tables.table(TenantRecord.TABLE).put(new TenantId("t" + i), TenantRecord.BEGINNING);
      }
    });
    Command another = new AccessCommand.PutTenant(new TenantId("shop"), TenantLimits.NONE);
    assertRejected(RejectionReason.LIMIT_REACHED, byRoot(another));
    assertEquals(
        8_000L, cluster.store.<Long>read(view -> TableLimits.limit(view, TenantRecord.TABLE)));

    cluster.changeFeatureLevel(FeatureLevel.MANY_TENANTS);
    assertInstanceOf(AccessOutcome.TenantStored.class, byRoot(another));
  }
}
