package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.Precondition;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.namespace.NamespaceService;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.redis.keyspace.PlainRule;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each spelling of a new key is a counter, and no key ever moves to another counter. */
final class KeySpellingsTest {

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

  @Test
  void spellingsAreSeededAndCountedSeparately() {
    redis.expect(
        """
        SETNX conv:k9Q 20 => :1
        GET conv:K9q => nil
        SETNX conv:K9q 500 => :1
        INCR conv:K9q => :501
        INCR conv:K9q => :502
        INCR conv:k9Q => :21
        INCR conv:k9Q => :22
        INCR conv.k9q => :1
        INCR conv:K9q => :503
        SET conv:K9q 600 => +OK
        GET conv:k9Q => '22'
        GET conv:K9q => '600'
        MULTI => +OK
        INCR conv:k9Q => +QUEUED
        INCR conv:K9q => -ERR .* uses conv:k9Q and conv:K9q.*
        """);
    assertEquals("Redis key conv:K9q", node.rule(hashed("conv:K9q")).description());
  }

  @Test
  void spellingsSurviveAPutAndADeletion() {
    redis.expect("SET a:B 10 => +OK\nSET a:b 20 => +OK\nINCR a:B => :11\nINCR a:b => :21");
    node.put("a.b", PlainRule.startingAt(11, "changed"));
    node.delete("a.b");
    node.delete(hashed("a:b"));
    redis.expect("EXISTS a:b => :0\nINCR a:b => :22\nINCR A:b => :1\nINCR a:B => :12");
  }

  @Test
  void aNamespaceFromHttpServesEverySpellingWithoutItsOwn() {
    node.put(hashed("A:B"), PlainRule.startingAt(100));
    node.put("a.b", PlainRule.startingAt(1));
    redis.expect("INCR a:b => :1\nINCR A:b => :2\nINCR A:B => :100");
  }

  @Test
  void spellingsThatAreRecreatedInNameOrderStaySeparate() {
    node.put("a.b", PlainRule.startingAt(21));
    node.put(hashed("a:B"), PlainRule.startingAt(501));
    redis.expect("INCR a:B => :501\nINCR a:b => :21");
    node.delete(hashed("a:B"));
    redis.expect("INCR a:B => :502\nINCR a:b => :22");
  }

  @Test
  void theHashedNameOfAKeyIsRefusedEvenIfTheKeyIsOnlySeededOrDeleted() {
    redis.expect("INCRBY a:b 6 => :6\nSET seeded 40 => +OK\nINCR gone => :1");
    node.delete("gone");

    List.of("a:b", "seeded", "gone").forEach(this::assertHashedNameIsRefused);

    expectUncached("INCR a:b => :7\nINCR seeded => :41\nINCR gone => :2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"order:id", "ORDER.ID", "shop:42:Customer:Orders:last_number"})
  void soIsThatOfAKeyThatCountsInANamespaceFromHttp(String key) {
    node.put(KeySpelling.fold(key), PlainRule.startingAt(1));
    redis.expect("INCR %s => :1".formatted(key));

    assertHashedNameIsRefused(key);

    expectUncached("INCR %s => :2".formatted(key));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop:customerId", "INVOICE:NUMBER"})
  void aKeyThatTheSearchMissesNeverGetsALowerNumber(String key) {
    String increment = "INCR %s => ".formatted(key);
    node.put(KeySpelling.fold(key), PlainRule.startingAt(1));
    redis.expect("INCRBY %s 6 => :6".formatted(key));

    node.put(hashed(key), PlainRule.startingAt(1));
    expectUncached(increment + ":7");
    node.put(hashed(key), PlainRule.startingAt(1, "changed"));
    redis.expect("INCR %s => :1".formatted(hashed(key)));
    expectUncached(increment + "-ERR .* namespace delete %s .*".formatted(hashed(key)));
    node.delete(hashed(key));

    expectUncached(increment + ":8");
  }

  @Test
  void aNameThatOnlyLooksHashedIsFree() {
    node.put("a", PlainRule.startingAt(1));
    redis.expect("INCR a => :1\nINCR b => :1\nINCR a-0123456789abcdef => :1");
    node.put("b-0123456789abcdef", PlainRule.startingAt(5));
    redis.expect("INCR b-0123456789abcdef => :5\nINCR a => :2\nINCR b => :2");
    expectUncached("INCR {a} => :1\nINCR {a} => :2\nINCR a => :3");
  }

  @Test
  void aKeyStaysInAHashedNameThatCameFirst() {
    redis.expect("INCR %s => :1".formatted(hashed("a:b")));
    redis.expect("INCR a:b => :2");
    node.put("a.b", PlainRule.startingAt(100));
    expectUncached("INCR a:b => :3\nINCR A:b => :100");
  }

  @Test
  void belowLevel14AKeyContinuesInTheHigherOfItsTwoNamespaces() {
    node.reset(new InMemoryNode(FeatureLevel.GUARDED_HASHED_NAMES - 1, MasterKeyConfig.NONE));
    redis.expect("INCRBY a 6 => :6\nSET seeded 40 => +OK\nSET moved 5 => +OK");
    node.put(hashed("a"), PlainRule.startingAt(1));
    node.put(hashed("seeded"), PlainRule.startingAt(1));
    node.put(hashed("moved"), PlainRule.startingAt(100));

    expectUncached("INCR a => :7\nINCR seeded => :41\nINCR moved => :100");
    finishUpgrade(FeatureLevel.GUARDED_HASHED_NAMES);
    node.put(hashed("moved"), PlainRule.startingAt(100, "it can still be changed"));
    node.delete("a");
    expectUncached("INCR a => :8\nINCR seeded => :42\nINCR moved => :101");
  }

  @ParameterizedTest
  @CsvSource({"true, 3, 7", "true, 6, 7", "true, 9, 10", "false, 3, 7", "false, 9, 10"})
  void aKeyWhoseNamespacesHaveBothIssuedIsRefusedUntilTheLowerIsDeleted(
      boolean createdByKey, int inHashed, int next) {
    node.reset(new InMemoryNode(FeatureLevel.GUARDED_HASHED_NAMES - 1, MasterKeyConfig.NONE));
    if (!createdByKey) {
      node.put("a", PlainRule.startingAt(1));
    }
    // In a pipeline, different keys take effect in any order.
    redis.expect("INCRBY a 6 => :6");
    redis.expect("INCRBY %s %d => :%2$d".formatted(hashed("a"), inHashed));
    String lower = inHashed < 6 ? hashed("a") : "a";

    expectUncached("INCR a => -ERR .* namespace delete %s --tenant default".formatted(lower));
    node.delete(lower);

    expectUncached("INCR a => :" + next);
    redis.expect("INCR a => :" + (next + 1));
  }

  private void assertHashedNameIsRefused(String key) {
    String refusal = " => -ERR rule_invalid: .* is the hashed name of a Redis key .*";
    redis.expect("INCR " + hashed(key) + refusal + "\nSET " + hashed(key) + " 0" + refusal);
    var put =
        assertThrows(
            ProblemException.class,
            () ->
                node.serving()
                    .namespaces()
                    .put(
                        RequestContext.ofNode(),
                        new NamespaceName(hashed(key)),
                        PlainRule.startingAt(1),
                        Precondition.none(),
                        false,
                        new NamespaceService.Options(false, false)));
    assertEquals(Problem.Code.RULE_INVALID, put.problem().code());
  }

  /** Runs a script as a node does that has just started. */
  private void expectUncached(String script) {
    try (TestConnection fresh = new TestConnection(node)) {
      fresh.expect(script);
    }
  }

  @Test
  void aLongKeyHasNoSecondSpelling() {
    String stem = "k".repeat(KeySpelling.STEM_LENGTH_MAX - 1);
    redis.expect(
        """
        INCR $a => :1
        INCR $A => :1
        INCR $ab => :1
        INCR $aB => -ERR .*second spelling of $ab, .*46 characters.*
        INCR $ab => :2
        """
            .replace("$", stem));
  }

  @Test
  void aSecondSpellingNeedsPermissionOnBothNames() {
    redis.expect("INCR a:b => :1\nINCR a:B => :1\nINCR a:B => :2");
    grant("folded", "a.b");
    grant("hashed", hashed("a:B"));
    grant("both", "a.*");
    redis.expect(
        """
        AUTH folded => +OK
        INCR a:b => :2
        INCR a:B => -NOPERM .*
        GET a:B => -NOPERM .*
        SET A:B 5 => -NOPERM .*
        AUTH hashed => +OK
        INCR a:B => -NOPERM .*
        AUTH both => +OK
        INCR a:B => :3
        """);
  }

  @Test
  void anUpgradedClusterKeepsItsKeysAndRefusesSecondSpellingsUntilAnOperatorOptsIn() {
    node.reset(new InMemoryNode(FeatureLevel.KEY_SPELLINGS - 1, MasterKeyConfig.NONE));
    node.put("old.a", PlainRule.startingAt(3));
    node.put("gone.a", PlainRule.startingAt(1));
    finishUpgrade(FeatureLevel.KEY_SPELLINGS);
    redis.expect("INCR gone:A => :1");
    node.delete("gone.a");
    redis.expect(
        """
        INCR OLD.a => :3
        INCR gone:a => :2
        INCR new:A => :1
        INCR new:a => -ERR .*second spelling of new:A.*--second-spellings
        GET new:a => -ERR .*second spelling.*
        SETNX new:a 9 => -ERR .*second spelling.*
        """);
    allowSecondSpellings();
    redis.expect("INCR new:a => :1\nINCR new:A => :2\nINCR Old:a => :4\nINCR GONE:a => :3");
  }

  @Test
  void spellingsThatRaceForANameKeepTheirOwnSeeds() throws Exception {
    List<Callable<Void>> clients =
        Stream.of("ab", "aB", "Ab")
            .<Callable<Void>>map(stem ->
                () -> {
                  int seed = stem.hashCode();
                  try (TestConnection own = new TestConnection(node)) {
                    IntStream.range(0, 30)
                        .forEach(i ->
                            own.expect(
                                "SETNX %s%d %d => :1\nINCR %s%d => :%d"
                                    .formatted(stem, i, seed, stem, i, seed + 1)));
                  }
                  return null;
                })
            .toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> client : threads.invokeAll(clients)) {
        client.get();
      }
    }
  }

  private void finishUpgrade(int level) {
    node.real().commit(RequestContext.ofNode(), new IncarnationCommand.FinishUpgrade(level));
  }

  private void allowSecondSpellings() {
    node.real().commit(RequestContext.ofNode(), new LimitCommand.SetLimits(0, 0, 0, true));
  }

  private void grant(String key, String pattern) {
    node.keys.create(
        key,
        TenantId.DEFAULT,
        new Grants(List.of(new Grant(Role.ADMIN, List.of(new NamePattern(pattern))))));
  }

  private static String hashed(String key) {
    return KeySpelling.hashedName(KeySpelling.fold(key), key).value();
  }
}
