package io.tidemark.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.incarnation.IncarnationCommand;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.InMemoryNode;
import io.tidemark.node.config.MasterKeyConfig;
import io.tidemark.node.service.request.RequestContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /** The upgrade ends, and another spelling takes the name, just after the given call. */
  @ParameterizedTest
  @CsvSource({
    "home, INCR a:B => :1, 2",
    "home, GET a:B => nil, 1",
    "home, SETNX a:B 500 => :1, 501",
    "home, SET a:B 500 => +OK, 501",
    "get, INCR a:B => :1, 2",
    "get, SETNX a:B 500 => :1, 501",
    "get, SET a:B 500 => +OK, 501",
  })
  void aProvisionalHomeIsGivenUpIfAnotherSpellingTookIt(String call, String command, long next) {
    node.reset(new InMemoryNode(FeatureLevel.KEY_SPELLINGS - 1, MasterKeyConfig.NONE));
    AtomicBoolean upgraded = new AtomicBoolean();
    Counters real = new MemberCounters(node);
    InvocationHandler overtaken =
        (_, method, arguments) -> {
          Object result = method.invoke(real, arguments);
          if (method.getName().equals(call) && !upgraded.getAndSet(true)) {
            finishUpgrade();
            allowSecondSpellings();
            var client = (Counters.Client) arguments[0];
            real.createNew(client, new RedisKey("a:b".getBytes(US_ASCII)), 21).orThrow();
          }
          return result;
        };
    Counters late =
        (Counters)
            Proxy.newProxyInstance(
                Counters.class.getClassLoader(), new Class<?>[] {Counters.class}, overtaken);

    try (TestConnection other = new TestConnection(node, () -> 0, late)) {
      other.expect(command);
      other.expect("INCR a:B => :%d\nINCR a:b => :21".formatted(next));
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
    redis.expect("INCR old:A => :1\nINCR old:a => :2\nINCR gone:A => :1");
    node.delete("gone.a");
    finishUpgrade();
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

  private void finishUpgrade() {
    node.real()
        .commit(
            RequestContext.ofNode(),
            new IncarnationCommand.FinishUpgrade(FeatureLevel.KEY_SPELLINGS));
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
