package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.service.IdIssuing;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.RequestContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Expiry commands never make a number repeat, and neither does following an error's advice. */
final class RedisKeyCommandsTest {

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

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
  void setSucceedsIfAnotherClientIncrementsTheNewKeyAtOnce() {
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
  void adviceAfterARefusedSetNamesTheNumberAfterItsValue() {
    node.put("held", NamespaceRule.of(SequenceRule.DEFAULT));
    redis.expect(
        """
        INCRBY k 5 => :5
        SET k 48211 => -ERR .* run: tidemark namespace raise k 48212
        SET k 6 => -ERR .* run: tidemark namespace raise k 7
        SET k 4 => -ERR .* its next number is 6, which is already above 4
        INCRBY held 5 => :5
        SET held 2 => -ERR .* run: tidemark namespace raise held 7
        """);
    node.keys.create("issuer", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ISSUER))));
    redis.expect(
        """
        AUTH issuer => +OK
        SET n 48211 NX => -NOPERM .*: tidemark namespace put n kind=sequence mode=monotonic start=48212
        INCR n => -NOPERM .*: tidemark namespace put n kind=sequence mode=monotonic
        """);
    String advice =
        SetAdvice.recreate(new NamespaceKey(new TenantId("acme"), new NamespaceName("k")), 48_212);
    assertTrue(advice.endsWith("tidemark namespace raise k 48212 --tenant acme"), advice);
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
          assertEquals(verb, RedisKeyRequest.parse(verb, new RedisCommand(command, false)).verb());
          parsed++;
        } catch (RefusedCommandException e) {
          assertTrue(e.error().startsWith("ERR "), e.error());
        }
      }
    }
    assertTrue(parsed > 1_000);
  }
}
