package io.tidemark.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.access.ApiKeyText;
import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.access.ApiKeyRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.issue.TestingNode;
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
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** All keys whose secrets a key can obtain get no more than its rate together. */
final class SharedRatesTest {
  private static final Grants ADMIN = new Grants(List.of(new Grant(Role.ADMIN)));

  @TempDir private Path directory;
  private TokenCluster cluster;
  private AccessControlService access;

  @BeforeEach
  void start() throws IOException {
    startAt(FeatureLevel.LATEST);
  }

  private void startAt(int level) throws IOException {
    cluster = new TokenCluster(TestingNode.atLevel(level));
    access = cluster.access(directory);
  }

  @Test
  void tenKeysShareTheRateOfTheirMaker() {
    ApiKeyText maker = create(cluster.root, 5);
    ApiKeyText[] made =
        Stream.generate(() -> create(maker, 0)).limit(10).toArray(ApiKeyText[]::new);

    assertEquals(5, idsOf(made));
    assertEquals(0, idsOf(maker));
    cluster.passMillis(1_000);
    assertEquals(5, idsOf(made));
  }

  @Test
  void keysOfAnUnlimitedMakerShareNothing() {
    assertEquals(10, idsOf(create(cluster.root, 5), create(cluster.root, 5)));
  }

  @Test
  void eachRateBoundsTheKeysBelowIt() {
    ApiKeyText top = create(cluster.root, 20);
    ApiKeyText middle = create(top, 5);

    assertEquals(2, idsOf(create(middle, 2)));
    assertEquals(3, idsOf(create(middle, 0), create(middle, 4)));
    assertEquals(15, idsOf(create(top, 0)));
  }

  @Test
  void keysThatReplaceTheirMakersStayUnderItsRate() {
    ApiKeyText key = create(cluster.root, 5);
    assertEquals(5, idsOf(key));
    for (int i = 0; i < 2 * ApiKeyRecord.RATES_MAX; i++) {
      ApiKeyText next = create(key, 0);
      access.revokeKey(cluster.by(next), key.id());
      key = next;
    }
    assertEquals(0, idsOf(key));
  }

  @Test
  void nestedRatesAreBounded() {
    ApiKeyText key = cluster.root;
    for (int i = 0; i < ApiKeyRecord.RATES_MAX; i++) {
      key = create(key, 100 - i);
    }
    ApiKeyText deepest = create(key, 0);
    assertEquals(Problem.Code.LIMIT_REACHED, codeOf(() -> create(deepest, 1)));
  }

  @Test
  void neitherANewSecretNorATokenAddsToTheRate() {
    ApiKeyText maker = create(cluster.root, 5);
    ApiKeyText made = create(maker, 0);
    assertEquals(5, idsOf(maker));

    ApiKeyText rotated = rotate(maker, made);
    var token = cluster.service.create(TokenCluster.present(rotated.reveal()), Duration.ofHours(1));
    assertEquals(0, idsOf(rotated, rotate(maker, maker)));
    assertEquals(0, idsOf(TokenCluster.caller(cluster.authorizer, token.text())));
  }

  @Test
  void aKeyWithARateGetsNoSecretOfAKeyWithARateOfItsOwn() {
    ApiKeyText limited = create(cluster.root, 5);
    ApiKeyText other = create(cluster.root, 5);
    assertEquals(Problem.Code.NOT_ALLOWED, codeOf(() -> rotate(limited, other)));
  }

  @Test
  void belowItsFeatureLevelEachKeyHasItsOwnRate() throws IOException {
    startAt(FeatureLevel.SHARED_RATES - 1);
    ApiKeyText maker = create(cluster.root, 5);
    assertEquals(10, idsOf(maker, rotate(maker, create(maker, 0))));
  }

  private ApiKeyText create(ApiKeyText maker, long rate) {
    return access
        .createKey(cluster.by(maker), "", ADMIN, List.of(), rate, Optional.empty(), null)
        .key();
  }

  private ApiKeyText rotate(ApiKeyText caller, ApiKeyText key) {
    return access.rotateKey(cluster.by(caller), key.id(), Duration.ZERO, null).key();
  }

  /** Returns how many IDs the keys get together, while no time passes. */
  private long idsOf(ApiKeyText... keys) {
    return Stream.of(keys).mapToLong(key -> idsOf(cluster.by(key).caller())).sum();
  }

  private static long idsOf(Caller caller) {
    assertEquals("", caller.fault());
    return Stream.generate(() -> caller.quota().take(1))
        .limit(100)
        .filter(Result.Success.class::isInstance)
        .count();
  }

  private static Problem.Code codeOf(Executable request) {
    return assertThrows(ProblemException.class, request).problem().code();
  }
}
