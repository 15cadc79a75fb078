package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.cluster.peer.FakePeers;
import io.tidemark.node.namespace.Consistency;
import io.tidemark.node.namespace.mark.MarkService;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Credential;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Requester;
import io.tidemark.redis.keyspace.CounterRaise;
import io.tidemark.redis.keyspace.Keyspace;
import io.tidemark.redis.keyspace.MemberKeyspace;
import io.tidemark.redis.keyspace.PlainRule;
import io.tidemark.redis.keyspace.RedisKey;
import io.tidemark.redis.keyspace.SetAdvice;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Expiry commands never make a number repeat, and neither does following an error's advice. */
final class RedisKeyCommandsTest {

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

  @Test
  void aNamespaceOfTimestampsIsNoKey() {
    node.put("events", NamespaceRule.of(Kind.TIMESTAMP));
    redis.expect(
        """
        INCR events => -.* is of kind timestamp.*
        GET events => -.* is of kind timestamp.*
        SET events 5 => -.* is of kind timestamp.*
        """);
  }

  @Test
  void anExpiryIsAcceptedAndTheKeyKeepsCounting() {
    redis.expect(
        """
        EXPIRE order:20261225 86400 => :0
        TTL order:20261225 => :-2
        INCR order:20261225 => :1
        EXPIRE order:20261225 86400 => :1
        PEXPIRE order:20261225 0 => :1
        EXPIRE order:20261225 -1 => :1
        EXPIREAT order:20261225 1 => :1
        PEXPIREAT order:20261225 1 nx => :1
        EXPIRE order:20261225 5 LT => :1
        EXPIRE order:20261225 5 XX => :0
        EXPIRE order:20261225 5 GT => :0
        PERSIST order:20261225 => :0
        TTL order:20261225 => :-1
        PTTL order:20261225 => :-1
        EXPIRETIME order:20261225 => :-1
        PEXPIRETIME order:20261225 => :-1
        INCR order:20261225 => :2
        """);
  }

  @Test
  void anIncrementByZeroReadsTheKeyAndCreatesAMissingOne() {
    node.put("held", NamespaceRule.of(SequenceRule.DEFAULT));
    redis.expect(
        """
        INCRBY a 0 => :0
        SETNX a 9 => :0
        INCRBY a 5 => :5
        INCRBY a 0 => :5
        INCR a => :6
        INCRBY held 0 => -WRONGTYPE .*the last number of held is unknown.*
        """);
    node.delete("a");
    redis.expect("INCRBY a 0 => :6\nINCR a => :7");
  }

  @Test
  void anIncrementByZeroNeedsThePermissionToRead() {
    redis.expect("INCR a => :1");
    node.keys.create("reader", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.READER))));
    node.keys.create("issuer", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ISSUER))));
    redis.expect(
        """
        AUTH reader => +OK
        INCRBY a 0 => :1
        INCRBY missing 0 => -NOPERM .*
        AUTH issuer => +OK
        INCRBY a 0 => -NOPERM .*
        """);
  }

  @Test
  void noKeyIsServedAfterARefusedSelect() {
    String refused = " => -ERR DB index is out of range.*";
    redis.expect(
        """
        SET a 100 => +OK
        CONFIG GET save databases => ['databases', '1']
        SELECT 2$
        INCR a$
        MGET a$
        PING => +PONG
        SELECT 0 => +OK
        MULTI => +OK
        SELECT 2$
        INCR a$
        EXEC => -EXECABORT .*
        SET a 9000$
        RESET => +RESET
        INCR a => :101
        """
            .replace("$", refused));
    node.keys.create("admin", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ADMIN))));
    redis.expect("SELECT 2 => -NOAUTH .*\nAUTH admin => +OK\nINCR a" + refused);
  }

  @Test
  void aRefusalNamesTheWayOut() {
    redis.expect(
        """
        INCRBY a 48211 => -ERR increment must be 0 to 10000: to continue after 48211, send SET .*
        DEL a => -ERR unknown command 'DEL'; a counter never starts again: raise it with SET.*
        CLUSTER SLOTS => -ERR .*cluster support disabled: connect to any node as to a single server
        """);
  }

  @Test
  void pipelinedSetsKeepTheirOrderForEachKeyAndInTheirResponses() {
    redis.expect(
        """
        SET a 5 => +OK
        SETNX b 7 => :1
        SETNX b 8 => :0
        SET c x => -ERR value is not an integer.*
        SET a 9 => +OK
        SET a 6 => -ERR namespace a exists.*
        SET c => -ERR wrong number of arguments.*
        SET b 1 NX => nil
        PSETEX d 1 3 => +OK
        INCR d => :4
        INCR a => :10
        """);
  }

  @Test
  void aPipelineWithMoreSetsThanPlacesIsNotRefused() {
    List<String> sets =
        IntStream.range(0, 300).mapToObj(i -> "SET k%d %d".formatted(i, i)).toList();
    assertEquals(Collections.nCopies(300, "+OK"), redis.send(sets));
    redis.expect("INCR k0 => :1\nINCR k299 => :300");
  }

  @Test
  void setWithAnExpiryCreatesAKeyButNeverResetsOne() {
    redis.expect(
        """
        SET a 0 EX 86400 NX => +OK
        INCR a => :1
        SET a 0 nx pxat 1 => nil
        SET a 0 EX 86400 => -ERR namespace a exists.*
        SETEX a 86400 0 => -ERR namespace a exists.*
        SET a 1 KEEPTTL => +OK
        INCR a => :2
        PSETEX b 1 41 => +OK
        INCR b => :42
        """);
    node.delete("a");
    redis.expect("SET a 0 EX 86400 NX => +OK\nINCR a => :3");
  }

  @Test
  void setDoesNotConfirmAValueThatADeletedDatedKeyHasUsed() {
    redis.expect("SET a 1 EX 86400 NX => +OK\nINCR a => :2");
    node.delete("a");
    redis.expect("SET a 1 EX 86400 NX => nil\nINCR a => :3");
    node.delete("a");
    redis.expect("SETEX a 86400 1 => -ERR .*continues at 4.*\nINCR a => :4");
  }

  @Test
  void invalidExpiryArgumentsAreRefusedAsRedisRefusesThem() {
    redis.expect(
        """
        EXPIRE a x => -ERR value is not an integer or out of range
        EXPIRE a 1 NX XX => -ERR NX and XX, GT or LT options .*
        EXPIRE a 1 GT LT => -ERR GT and LT options .*
        EXPIRE a 1 soon => -ERR Unsupported option.*
        SET a 0 EX 0 => -ERR invalid expire time in 'set' command
        SETEX a -1 0 => -ERR invalid expire time in 'setex' command
        SET a 0 EX => -ERR syntax error.*
        SET a 0 EX 1 PX 1 => -ERR syntax error.*
        SET a 0 KEEPTTL EX 1 => -ERR syntax error.*
        SET a token NX PX 30000 => -ERR value is not an integer.*lease.*
        EXISTS a => :0
        """);
  }

  @Test
  void setSucceedsIfAnotherClientIncrementsTheRevivedKeyAtOnce() {
    node.put("a", PlainRule.startingAt(1));
    node.delete("a");
    IssueRequest two =
        new IssueRequest(
            RequestContext.ofNode(),
            new IssueRequest.Source.OfNamespace(new NamespaceName("a")),
            2);
    node.member().peers.whileApplying =
        () -> node.issue(two, IdIssuing.BlockingRunner.CALLING_THREAD).join();

    redis.expect("SET a 100 NX => +OK\nINCR a => :103");
  }

  @Test
  void setFailsIfADeletedKeyContinuesHigher() {
    redis.expect("INCRBY a 3 => :3");
    node.delete("a");

    redis.expect(
        """
        SET a 0 NX => -ERR precondition_failed: namespace a exists now, but continues at 4: .*
        INCR a => :4
        """);
  }

  @Test
  void onlyOneSetRaisesAKeyToAValue() {
    redis.expect(
        """
        INCRBY k 5 => :5
        SET k 4 => -ERR .* its next number is 6, which is already above 4
        SET k 6 => +OK
        SET k 6 => -ERR .* its next number is 7, which is already above 6
        SET k 99 NX => nil
        SETEX k 60 48211 => +OK
        SET k 48211 => -ERR namespace k exists.*
        GET k => '48211'
        INCR k => :48212
        SET k 48212 => +OK
        SET default 5 => -ERR .* is of kind uuid7.*
        """);
  }

  @Test
  void setBelowTheMarkStillDropsHeldRanges() {
    node.put("held", NamespaceRule.of(SequenceRule.DEFAULT));
    redis.send(Collections.nCopies(20, "INCRBY held 2"));
    redis.expect("SET held 42 => -ERR .* every node now continues above .*");

    assertTrue(Long.parseLong(redis.send(List.of("INCR held")).getFirst().substring(1)) > 42);
    redis.expect("SET held 900000000 => +OK\nINCR held => :900000001");
  }

  @Test
  void setBelowAllHeldRangesChangesNothing() {
    node.put("held", NamespaceRule.of(SequenceRule.DEFAULT));
    redis.expect("INCR held => :1\nSET held 0 => -ERR .*\nINCR held => :2");
    for (long seed = 1_000_000; seed < 1L << 50; seed *= 7) {
      redis.expect("SET held %d => +OK\nINCR held => :%d".formatted(seed, seed + 1));
      redis.expect("SET held %d => -ERR .*\nINCR held => :%d".formatted(seed, seed + 2));
    }
  }

  @Test
  void setFailsIfAnIncrementTakesItsValueBeforeTheRaise() {
    redis.expect("INCRBY k 10 => :10");
    NamespaceName name = new NamespaceName("k");
    Keyspace keyspace = new MemberKeyspace(node);
    var client =
        new Keyspace.Client(
            RequestContext.ofNode(),
            new Keyspace.Login(
                new Credential(null, Credential.UNKNOWN_ADDRESS),
                keyspace,
                new Requester(Requester.Work.CHANGE, () -> false)));
    var before = keyspace.get(client, name, Consistency.LINEARIZABLE).orThrow();
    redis.expect("INCR k => :11");

    assertFalse(
        new CounterRaise(node.admission(), client, name, 11).from(before).orThrow().succeeded());
  }

  @Test
  void onlyAPlainSetRevivesADeletedKeyAtAnotherValue() {
    redis.expect("INCR k => :1");
    node.delete("k");
    redis.expect(
        """
        SETNX k 99 => -ERR rule_frozen: .* after it was used.* undelete k; .* raise k 100
        EXISTS k => :0
        SET k 99 => +OK
        INCR k => :100
        """);
  }

  @Test
  void setIsNotConfirmedWhileASilentNodeMayHoldARange() {
    node.put("held", NamespaceRule.of(SequenceRule.DEFAULT));
    node.member().peers.upToDate(FakePeers.N1, FakePeers.N2);
    redis.expect(
        """
        INCR held => :1
        SET held 9000 => -TRYAGAIN .*n3.*
        SET held 9000 => -ERR .* raised to 9001, .*
        INCR held => :9001
        SET held 9000 => -ERR .* raised to 9001, .*
        INCR held => :9002
        INCR k => :1
        SET k 9000 => +OK
        """);
  }

  @Test
  void aDeletedKeyIsRevivedAtItsSeed() {
    redis.expect("SET k 48211 => +OK");
    node.delete("k");
    redis.expect("INCR k => :48212");
    node.delete("k");
    redis.expect("INCR k => :48213");
    node.delete("k");
    redis.expect("SET k 5 => -ERR .* continues at 48214.*");
    node.delete("k");
    redis.expect("SET k 50000 => +OK\nINCR k => :50001");
  }

  @Test
  void setReplacesTheUnusedSeedOfADeletedKey() {
    redis.expect("SET k 48211 => +OK");
    node.delete("k");
    redis.expect("SET k 4821 => +OK\nINCR k => :4822");
  }

  @Test
  void theStartOfAnyUnusedSequenceIsASeed() {
    node.put(
        "k", NamespaceRule.of(SequenceRule.DEFAULT.withMode(SequenceMode.GAPLESS).withStart(9)));
    node.delete("k");
    redis.expect("INCR k => :9");
  }

  @Test
  void nxNeverLowersTheSeedOfADeletedKey() {
    redis.expect("SET k 48211 => +OK");
    node.delete("k");
    redis.expect("SETNX k 0 => :0\nGET k => '48211'");
    node.delete("k");
    redis.expect("SET k 7 NX EX 60 => nil\nGET k => '48211'");
    node.delete("k");
    redis.expect("SETNX k 50000 => :1\nINCR k => :50001");
    node.delete("k");
    redis.expect("SETNX k 0 => :0\nINCR k => :50002");
  }

  @Test
  void aRevivedKeyKeepsItsMax() {
    node.put(
        "k",
        NamespaceRule.of(
            SequenceRule.plain(SequenceMode.MONOTONIC, 1, 1, 1, SequenceRule.DEFAULT.rangeSize())));
    node.delete("k");
    redis.expect("INCR k => :1\nINCR k => -ERR .*max.*");
  }

  @Test
  void aTenantsShareOfGapsStopsARaiseBeforeItRevivesAKey() {
    TenantId other = new TenantId("other");
    node.member()
        .log
        .store()
        .writeOnly(tables ->
            tables
                .table(TenantRecord.TABLE)
                .put(other, new TenantRecord(other, TenantLimits.NONE, 0, 0, 0, 0)));
    redis.expect("INCR k => :1\nINCR gone => :1\nSET k 10 => +OK\nSET k 20 => +OK");
    node.delete("gone");
    node.real().commit(RequestContext.ofNode(), new LimitCommand.SetLimits(2, 2, 2));

    // The tenant's gaps are counted in the background. Until then, this is refused for its value.
    Awaitility.await()
        .pollInSameThread()
        .until(() -> refusalOfRaiseToOne() == Problem.Code.LIMIT_REACHED);

    redis.expect(
        """
        SET k 30 => -ERR limit_reached: tenant default has used up its share .*
        SET gone 30 => -ERR limit_reached: .*
        EXISTS gone => :0
        SET gone 1 => +OK
        SET new 30 => +OK
        INCR k => :21
        """);
  }

  private Problem.Code refusalOfRaiseToOne() {
    var raise = new MarkService.Raise(Optional.empty(), "", 1, GapRecord.REDIS_SET_REASON);
    return assertThrows(
            ProblemException.class,
            () ->
                node.serving()
                    .marks()
                    .previewRaise(RequestContext.ofNode(), new NamespaceName("k"), raise))
        .problem()
        .code();
  }

  @Test
  void aDeletedKeyOfAnotherModeIsNotRecreated() {
    node.put("k", NamespaceRule.of(SequenceRule.DEFAULT.withStart(6)));
    redis.expect("INCR k => :6");
    node.delete("k");
    redis.expect("SET k 99 => -ERR rule_frozen: .* raise k 100");
    // A raise to the old start would be refused.
    redis.expect("INCR k => -ERR rule_frozen: .* tidemark namespace undelete k");
    node.serving().namespaces().undelete(RequestContext.ofNode(), new NamespaceName("k"));
    assertTrue(Long.parseLong(redis.send(List.of("INCR k")).getFirst().substring(1)) > 6);
  }

  @Test
  void grantsApplyToTheNamesOfHashedKeys() {
    List<NamePattern> names = List.of(new NamePattern("shop.*"), new NamePattern("exact"));
    node.keys.create("app", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ADMIN, names))));
    redis.expect(
        """
        AUTH app => +OK
        INCR shop/a => :1
        INCR {shop}:a => :1
        INCR shop/a => :2
        INCR exact => :1
        INCR shop/../exact => :1
        INCR {exact} => -NOPERM .*
        INCR shop$:a => -NOPERM .*
        INCR $shop:a => -NOPERM .*
        SET other/../shop/a 9 => -NOPERM .*
        """);
    NamespaceName name = new RedisKey("shop/a".getBytes(StandardCharsets.UTF_8)).name();
    assertEquals("Redis key shop/a", node.rule(name.value()).description());
  }

  @Test
  void adviceAfterARefusedSetNamesTheNumberAfterItsValue() {
    redis.expect("INCRBY k 5 => :5");
    node.keys.create("issuer", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ISSUER))));
    redis.expect(
        """
        AUTH issuer => +OK
        SET k 48211 => -NOPERM .* run: tidemark namespace raise k 48212
        INCR k => :6
        SET n 48211 NX => -NOPERM .*: tidemark namespace put n kind=sequence mode=monotonic start=48212
        INCR n => -NOPERM .*: tidemark namespace put n kind=sequence mode=monotonic
        """);
    String advice =
        SetAdvice.undelete(new NamespaceKey(new TenantId("acme"), new NamespaceName("k")), 48_212);
    assertTrue(advice.endsWith("tidemark namespace raise k 48212 --tenant acme"), advice);
  }

  @Test
  void theRoleCounterCreatesAndSeedsKeysButRaisesNone() {
    List<NamePattern> names = List.of(new NamePattern("chat.*"));
    node.keys.create("app", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.COUNTER, names))));

    redis.expect(
        """
        AUTH app => +OK
        INCR chat:1 => :1
        SET chat:2 20 => +OK
        SETNX chat:3 30 => :1
        SET chat:2 20 => +OK
        SET chat:2 99 => -NOPERM .* has no permission manage .*
        MSET chat:1 99 chat:4 40 => -NOPERM .*; MSET has set 1 of 2 keys
        MGET chat:1 chat:2 chat:3 chat:4 => ['1', '20', '30', '40']
        MGET chat:1 other => -NOPERM .*
        INCR other => -NOPERM .*
        """);
  }

  @Test
  void theRoleCounterRevivesNoKey() {
    node.keys.create("app", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.COUNTER))));
    node.keys.create("admin", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ADMIN))));
    redis.expect("AUTH app => +OK\nSET k 20 => +OK\nSET K 30 => +OK\nINCR K => :31");
    node.delete("k");

    redis.expect(
        """
        INCR k => -NOPERM .*reviving the deleted namespace k .*
        SET k 5 => -NOPERM .*
        SETNX k 5 => -NOPERM .*
        SETNX k 50 => -NOPERM .*
        AUTH admin => +OK
        INCR k => :21
        """);
  }

  @Test
  void aReaderMayReadTheTimeToLiveButNotSetIt() {
    node.put("n", PlainRule.startingAt(1));
    node.keys.create("reader", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.READER))));

    redis.expect("AUTH reader => +OK\nTTL n => :-1\nEXPIRE n 1 => -NOPERM .*");
  }

  @Test
  void randomArgumentsAreParsedOrRefused() {
    List<String> words =
        List.of("k", "", "0", "1", "-1", "9223372036854775808", "NX", "XX", "GT", "EX", "KEEPTTL");
    Random random = new Random(1);
    List<Verb> verbs = List.of(Verb.values());
    int parsed = 0;
    for (int i = 0; i < 50_000; i++) {
      Verb verb = verbs.get(random.nextInt(verbs.size()));
      List<byte[]> command = new ArrayList<>();
      for (int n = 2 + random.nextInt(6); n > 0; n--) {
        command.add(words.get(random.nextInt(words.size())).getBytes(StandardCharsets.UTF_8));
      }
      if (verb.isKeyCommand() && verb.takes(command.size())) {
        try {
          assertEquals(verb, RedisKeyRequest.parse(verb, new RedisCommand(command)).verb());
          parsed++;
        } catch (RefusedCommandException e) {
          assertTrue(e.error().startsWith("ERR "), e.error());
        }
      }
    }
    assertTrue(parsed > 1_000);
  }
}
