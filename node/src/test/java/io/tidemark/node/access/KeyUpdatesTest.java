package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.AccessRecord;
import io.tidemark.core.access.KeyChange;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.Precondition;
import io.tidemark.node.access.AccessControlService.Updated;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may change which key, and what the change reaches. */
final class KeyUpdatesTest {

  @TempDir private Path directory;
  private final TokenCluster cluster = new TokenCluster();
  private final ApiKeyText root = cluster.root;
  private AccessControlService access;

  @BeforeEach
  void start() throws IOException {
    access = cluster.access(directory);
  }

  @Test
  void bothSecretsAndTheirTokensGetTheNewGrants() {
    ApiKeyText old = create(root, Role.ISSUER, 0);
    String token =
        cluster.service.create(TokenCluster.present(old.reveal()), Duration.ofHours(1)).text();
    ApiKeyText next = access.rotateKey(cluster.by(root), old.id(), Duration.ofHours(1), null).key();
    List<String> credentials = List.of(old.reveal(), next.reveal(), token);
    credentials.forEach(text -> assertEquals(grants(Role.ISSUER), grantsOf(text)));

    assertTrue(update(root, next, role(Role.ADMIN)).widensFormerSecret());
    credentials.forEach(text -> assertEquals(grants(Role.ADMIN), grantsOf(text)));
    assertRefused("rotated out", old, next, role(Role.READER));
    assertFalse(update(next, next, role(Role.READER)).widensFormerSecret());
  }

  @Test
  void nobodyGivesMoreThanTheyHaveOrChangesAStrongerKey() {
    ApiKeyText admin = create(root, Role.ADMIN, 5);
    ApiKeyText made = create(admin, Role.ISSUER, 0);

    assertRefused("can't grant", admin, admin, role(Role.ROOT));
    assertRefused("can't grant", admin, made, role(Role.CONFIG_READER));
    assertRefused("limited to 5", admin, admin, rate(0));
    assertRefused("limited to 5", admin, made, rate(6));
    assertRefused("yours lacks", admin, root, role(Role.READER));
    assertRefused("doesn't share it", admin, create(root, Role.ISSUER, 1), rate(5));
    assertRefused("shares the 5", root, made, rate(6));
    assertRefused("permission keys", made, made, rate(1));

    update(root, made, life(30_000));
    update(root, admin, life(60_000));
    assertRefused("expires at", admin, admin, life(0));
  }

  @Test
  void aKeyLosesNothingThatADescendantWouldKeep() {
    ApiKeyText top = create(root, Role.ADMIN, 0);
    ApiKeyText middle = create(top, Role.ADMIN, 0);
    ApiKeyText bottom = create(middle, Role.ISSUER, 0);
    KeyChange network = new KeyChange(null, null, List.of("127.0.0.0/8"), null, null);

    for (KeyChange change : List.of(role(Role.READER), network)) {
      assertRefused(bottom.id().value(), root, top, change);
      List.of(bottom, middle, top).forEach(key -> update(root, key, change));
    }
    assertRefused(bottom.id().value(), root, top, life(60_000));
  }

  @Test
  void descendantsFollowTheRateAlsoBeyondARevokedKey() {
    ApiKeyText top = create(root, Role.ADMIN, 0);
    ApiKeyText middle = create(top, Role.ADMIN, 0);
    ApiKeyText bottom = create(middle, Role.ISSUER, 0);
    ApiKeyText slow = create(middle, Role.ISSUER, 2);

    assertEquals(3, update(root, top, rate(9)).followers());
    assertEquals(9, idsOf(slow) + idsOf(bottom) + idsOf(top));
    access.revokeKey(cluster.by(root), middle.id());
    update(root, top, rate(20));
    cluster.passMillis(1_000);
    assertEquals(List.of(2L, 18L), List.of(idsOf(slow), idsOf(bottom)));
    update(root, top, rate(0));
    cluster.passMillis(1_000);
    assertEquals(List.of(2L, 100L), List.of(idsOf(slow), idsOf(bottom)));
  }

  @Test
  void aRootKeyIsNarrowedOnlyWhileAnotherCanUndoThat() {
    KeyChange network = new KeyChange(null, null, List.of("10.0.0.0/8"), null, null);
    for (KeyChange change : List.of(role(Role.ADMIN), network, rate(5), life(60_000))) {
      assertRefused("no root key without limits", root, root, change);
    }
    ApiKeyText other = create(root, Role.ADMIN, 0);
    update(root, other, role(Role.ROOT));
    assertEquals(List.of(root.id(), other.id()), cluster.state.read(AccessRecord::of).roots());
    update(other, other, role(Role.ADMIN));
    assertEquals(List.of(root.id()), cluster.state.read(AccessRecord::of).roots());
  }

  @Test
  void anUnrestrictedRootKeyAndItsKeysDoNotFollowItsMaker() {
    ApiKeyText second = create(root, Role.ROOT, 0);
    ApiKeyText made = create(second, Role.ISSUER, 0);
    KeyChange network = new KeyChange(null, null, List.of("127.0.0.0/8"), null, null);

    for (KeyChange change : List.of(rate(5), network, life(60_000), role(Role.ADMIN))) {
      assertEquals(0, update(root, root, change).followers());
    }
    assertEquals(List.of(5L, 100L, 100L), List.of(idsOf(root), idsOf(second), idsOf(made)));
    assertRefused("no root key without limits", second, second, rate(5));
  }

  @Test
  void aNewRateReplacesNoRateOfADescendant() {
    ApiKeyText top = create(root, Role.ADMIN, 0);
    ApiKeyText middle = create(top, Role.ADMIN, 50);
    ApiKeyText bottom = create(middle, Role.ISSUER, 0);

    assertRefused(middle.id().value(), root, top, rate(10));
    assertRefused(middle.id().value(), root, top, rate(50));
    update(root, top, rate(51));
    access.revokeKey(cluster.by(root), middle.id());
    assertRefused(bottom.id().value(), root, top, rate(10));
    update(root, top, rate(0));
    assertEquals(50, idsOf(bottom));
  }

  @Test
  void aKeyKeepsItsDebtUnderANewRate() {
    ApiKeyText admin = create(root, Role.ADMIN, 10);
    Caller earlier = cluster.by(admin).caller();
    earlier.quota().take(19).orThrow();

    update(admin, admin, rate(9));
    assertEquals(0, idsOf(admin));
    cluster.passMillis(2_000);
    assertEquals(9, idsOf(admin));
    assertFalse(earlier.quota().isWithinRate());
  }

  @Test
  void anExpiredKeyStaysExpired() {
    ApiKeyText key = create(root, Role.ISSUER, 0);
    update(root, key, life(1_000));
    cluster.passMillis(2_000);
    assertRefused("expired at", root, key, life(0));
  }

  @Test
  void itNeedsItsFeatureLevel() {
    cluster.node.setFeatureLevel(FeatureLevel.KEY_UPDATES - 1);
    ProblemException refused =
        assertThrows(ProblemException.class, () -> update(root, root, rate(0)));
    assertEquals(Problem.Code.UNKNOWN_FEATURE, refused.problem().code());
  }

  private static Grants grants(Role role) {
    return new Grants(List.of(new Grant(role)));
  }

  private static KeyChange role(Role role) {
    return new KeyChange(null, grants(role), null, null, null);
  }

  private static KeyChange rate(long idsPerSecond) {
    return new KeyChange(null, null, null, idsPerSecond, null);
  }

  private static KeyChange life(long millis) {
    return new KeyChange(null, null, null, null, millis);
  }

  private ApiKeyText create(ApiKeyText maker, Role role, long rate) {
    return access
        .createKey(cluster.by(maker), "", grants(role), List.of(), rate, Optional.empty(), null)
        .key();
  }

  private Updated update(ApiKeyText caller, ApiKeyText key, KeyChange change) {
    return access.updateKey(cluster.by(caller), key.id(), change, Precondition.none());
  }

  private void assertRefused(String reason, ApiKeyText caller, ApiKeyText key, KeyChange change) {
    String detail =
        assertThrows(ProblemException.class, () -> update(caller, key, change)).problem().detail();
    assertTrue(detail.contains(reason), detail);
  }

  private Grants grantsOf(String credential) {
    return TokenCluster.caller(cluster.authorizer, credential).grants();
  }

  /** Returns how many of 100 IDs the key gets while no time passes. */
  private long idsOf(ApiKeyText key) {
    Caller caller = cluster.by(key).caller();
    return Stream.generate(() -> caller.quota().take(1))
        .limit(100)
        .filter(Result.Success.class::isInstance)
        .count();
  }
}
