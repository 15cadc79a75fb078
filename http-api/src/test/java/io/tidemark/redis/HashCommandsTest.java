package io.tidemark.redis;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.NamePattern;
import io.tidemark.access.Role;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.namespace.KeySpelling;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.redis.keyspace.PlainRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A hash's fields count like keys, and no command makes one repeat a number. */
final class HashCommandsTest {
  private static final Pattern QUOTED = Pattern.compile("'([^']*)'");

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

  @Test
  void fieldsAreCreatedIncrementedAndRead() {
    redis.expect(
        """
        HGET h a => nil
        HMGET h a b => [nil, nil]
        HDEL h a => :0
        HSCAN h 0 => ['0', []]
        TYPE h => +none
        HINCRBY h a 1 => :1
        HINCRBY h a 10000 => :10001
        HINCRBY h a 0 => :10001
        HINCRBY h A 0 => :0
        HMGET h A b a => ['0', nil, '10001']
        HEXISTS h A => :1
        HEXISTS h b => :0
        HSCAN h 0 MATCH * => ['0', ['A', '0', 'a', '10001']]
        TYPE h => +hash
        EXPIRE h 0 => :1
        HINCRBY h a 1 => :10002
        """);
  }

  @Test
  void aSeedCreatesOrRaisesAllFieldsOrNone() {
    redis.expect(
        """
        HSET h a 5 b 1 b 20 => :2
        HSET h a 5 b 20 => :0
        HSETNX h a 99 => :0
        HSETNX h c 30 => :1
        HSET h d 1 a 4 => -ERR mark_not_raised: series 2 of the request continues at 6 .*
        HEXISTS h d => :0
        HSET h d 1 a 50 => :1
        HSET h a 50 => -ERR mark_not_raised: .*
        HINCRBY h a 1 => :51
        HINCRBY h b 1 => :21
        HINCRBY h c 1 => :31
        """);
  }

  @Test
  void aDeletedFieldContinuesHoweverItReturns() {
    redis.expect(
        """
        HSET h a 5 b 5 c 5 d 5 => :4
        HDEL h a b c d a missing => :4
        HSCAN h 0 => ['0', []]
        HGET h a => nil
        HINCRBY h a 1 => :6
        HINCRBY h b 0 => :5
        HSETNX h c 1 => :0
        HINCRBY h c 1 => :6
        HSET h d 1 => -ERR mark_not_raised: .*
        HSETNX h d 5 => :0
        HINCRBY h d 1 => :6
        """);
  }

  @Test
  void aDeletedHashNeverStartsAgain() {
    redis.expect("HINCRBY h a 5 => :5");
    node.delete("h");

    redis.expect(
        """
        HGET h a => nil
        HINCRBY h a 1 => -ERR namespace_not_found: .*tidemark namespace undelete h
        HSET h a 1 => -ERR namespace_not_found: .*
        INCR h => -ERR rule_frozen: .*
        SET h 0 => -ERR rule_frozen: .*
        """);
    node.serving().namespaces().undelete(RequestContext.ofNode(), new NamespaceName("h"));
    redis.expect("HINCRBY h a 1 => :6");
  }

  @Test
  void badInputTakesNoNumber() {
    String fields =
        IntStream.rangeClosed(0, 1_000).mapToObj(Integer::toString).collect(joining(" "));
    redis.expect(
        """
        INCR k => :1
        HINCRBY h a 1 => :1
        INCR h => -WRONGTYPE .* is a hash; name one of its fields, with HINCRBY or HGET
        INCRBY h 0 => -WRONGTYPE .*
        GET h => -WRONGTYPE .*
        SET h 50 => -ERR .* is a hash.*
        SETNX h 50 => :0
        HINCRBY k a 1 => -WRONGTYPE .* is not a hash.*
        HSET k a 1 => -WRONGTYPE .*
        HGET k a => -WRONGTYPE .*
        HDEL k a => -WRONGTYPE .*
        HINCRBY h  1 => -ERR a field must be UTF-8 text of 1 to 255 characters.*
        HINCRBY h %s 1 => -ERR a field must be .*
        HINCRBY h \377 1 => -ERR a field must be .*
        HINCRBY h a -1 => -ERR increment must be 0 to 10000: numbers only rise
        HINCRBY h a 10001 => -ERR increment must be 0 to 10000: .* HSET .*
        HSET h a 7 b x => -ERR value is not an integer .*
        HSET h a 7 b => -ERR wrong number of arguments .*
        HMGET h %s => -ERR a command can name at most 1000 fields; split it
        HSCAN h 0 MATCH a* => -ERR syntax error: .*
        HSCAN h 0 COUNT 0 => -ERR syntax error
        HSCAN h 17 => -ERR page_token_invalid: .* start again at 0
        HGETALL h => -ERR unknown command .* HSCAN
        SELECT 2 => -ERR DB index is out of range.*
        HINCRBY h a 1 => -ERR DB index is out of range.*
        SELECT 0 => +OK
        HSCAN h 0 => ['0', ['a', '1']]
        INCR k => :2
        """
            .formatted("f".repeat(256), fields));
  }

  @Test
  void aPipelineKeepsTheOrderOfEachFieldAlsoWhileItCreatesItsHashes() {
    List<String> commands = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int round = 1; round <= 20; round++) {
      for (String field : List.of("g a", "g b", "h a", "H a")) {
        commands.add("HINCRBY " + field + " 3");
        expected.add(":" + 3 * round);
      }
      if (round % 5 == 0) {
        commands.addAll(List.of("HGET h a", "HMGET h none a", "HEXISTS H a"));
        expected.addAll(
            List.of("'%d'".formatted(3 * round), "[nil, '%d']".formatted(3 * round), ":1"));
      }
    }

    assertEquals(expected, redis.send(commands));
  }

  @Test
  void pipelinedIncrementsOfAFieldShareARequest() {
    redis.expect("HINCRBY h a 1 => :1");
    node.issued.clear();

    redis.expect("HINCRBY h a 2 => :3\nHINCRBY h a 4 => :7");

    assertEquals(List.of(6), node.issued.stream().map(IssueRequest::count).toList());
  }

  @Test
  void aTransactionIncrementsAllFieldsOrNone() {
    SequenceRule hash = Objects.requireNonNull(PlainRule.ofHash().sequence());
    node.put(
        "h",
        NamespaceRule.of(
            new SequenceRule(
                hash.mode(),
                1,
                1,
                /* max= */ 5,
                hash.rangeSize(),
                null,
                hash.periods(),
                hash.numbering())));
    redis.expect(
        """
        MULTI => +OK
        HINCRBY h a 2 => +QUEUED
        PING => +QUEUED
        HINCRBY h b 1 => +QUEUED
        HINCRBY h a 3 => +QUEUED
        EXEC => [:2, +PONG, :1, :5]
        MULTI => +OK
        HINCRBY h b 1 => +QUEUED
        HINCRBY h a 1 => +QUEUED
        EXEC => \\[-ERR sequence_exhausted.*, -ERR sequence_exhausted.*
        MULTI => +OK
        HMGET h a b => +QUEUED
        EXEC => [['5', '1']]
        """);
  }

  @Test
  void aTransactionThatCannotBeAtomicRunsNothing() {
    for (String other :
        List.of(
            "HINCRBY g a 1",
            "HINCRBY H a 1",
            "HINCRBY h b 1000",
            "HGET h a",
            "HSET h b 1",
            "INCR k")) {
      for (List<String> pair :
          List.of(List.of("HINCRBY h a 1", other), List.of(other, "HINCRBY h a 1"))) {
        redis.expect(
            """
            MULTI => +OK
            %s => +QUEUED
            %s => -ERR a transaction with a hash holds one command, or .*
            EXEC => -EXECABORT .*
            """
                .formatted(pair.toArray()));
      }
    }
    redis.expect("EXISTS g h H k => :0");
  }

  @Test
  void aScanReturnsEachFieldOnce() {
    List<String> fields = IntStream.range(10, 35).mapToObj(i -> "f" + i).toList();
    redis.expect(fields.stream().collect(joining(" 7 ", "HSET h ", " 7 => :25")));

    List<String> found = new ArrayList<>();
    String cursor = "0";
    do {
      String response = redis.send(List.of("HSCAN h %s COUNT 10".formatted(cursor))).getFirst();
      List<String> words = QUOTED.matcher(response).results().map(word -> word.group(1)).toList();
      assertTrue(words.size() <= 21, response);
      cursor = words.getFirst();
      words.stream().filter(word -> word.startsWith("f")).forEach(found::add);
    } while (!cursor.equals("0"));

    assertEquals(fields, found.stream().sorted().toList());
  }

  @Test
  void scansAndLargeReadsNeedATurn() {
    redis.expect("HINCRBY h a 1 => :1");
    redis.occupyTurns();
    try (TestConnection other = new TestConnection(node)) {
      other.expect("HSCAN h 0 => ['0', ['a', '1']]");
    }

    redis.expect(
        """
        HSCAN h 0 => -TRYAGAIN overloaded: .*
        HINCRBY h a 1 => :2
        HGET h a => '2'
        """);
  }

  @Test
  void theRoleCounterCreatesAndSeedsButNeitherRaisesNorDeletes() {
    createKey("app", TenantId.DEFAULT, Role.COUNTER, "chat.*");
    redis.expect(
        """
        HINCRBY chat:1 a 1 => -NOAUTH .*
        AUTH app => +OK
        HINCRBY chat:1 a 1 => :1
        HSET chat:2 a 20 b 30 => :2
        HSET chat:2 a 20 c 40 => :1
        HSET chat:2 d 1 a 99 => -NOPERM .* has no permission manage .*
        HDEL chat:2 a => -NOPERM .*
        HSCAN chat:2 0 => ['0', ['a', '20', 'b', '30', 'c', '40']]
        HINCRBY other a 1 => -NOPERM .*
        HGET other a => -NOPERM .*
        """);
  }

  @Test
  void anIssuerOnlyIncrementsAndAReaderOnlyReads() {
    redis.expect("HINCRBY h a 1 => :1");
    createKey("issuer", TenantId.DEFAULT, Role.ISSUER, "*");
    createKey("reader", TenantId.DEFAULT, Role.READER, "*");
    redis.expect(
        """
        AUTH issuer => +OK
        HINCRBY h b 1 => :1
        HINCRBY new a 1 => -NOPERM .* tidemark namespace put new kind=sequence series_counter=unprinted
        HINCRBY h a 0 => -NOPERM .*
        HGET h a => -NOPERM .*
        HSCAN h 0 => -NOPERM .*
        HSETNX h c 1 => -NOPERM .*
        AUTH reader => +OK
        HINCRBY h a 1 => -NOPERM .*
        HINCRBY h a 0 => :1
        HINCRBY h c 0 => -NOPERM .*
        HINCRBY new a 0 => -NOPERM .*
        HSCAN h 0 => ['0', ['a', '1', 'b', '1']]
        """);
  }

  @Test
  void aSecondSpellingIsAnotherHashAndNeedsBothNames() {
    redis.expect("HINCRBY a:b f 5 => :5\nHINCRBY A:B f 1 => :1");
    String hashed = KeySpelling.hashedName("a.b", "A:B").value();
    createKey("folded", TenantId.DEFAULT, Role.ADMIN, "a.b");
    createKey("hashed", TenantId.DEFAULT, Role.ADMIN, hashed);
    createKey("both", TenantId.DEFAULT, Role.ADMIN, "a.b", hashed);

    for (String key : List.of("folded", "hashed")) {
      redis.expect("AUTH %s => +OK".formatted(key));
      for (String command :
          List.of("HINCRBY A:B f 1", "HGET A:B f", "HSET A:B g 1", "HDEL A:B f", "HSCAN A:B 0")) {
        redis.expect(command + " => -NOPERM .*");
      }
    }
    redis.expect("AUTH both => +OK\nHINCRBY A:B f 1 => :2\nHINCRBY a:b f 1 => :6");
  }

  @Test
  void aTenantHasItsOwnHashesAndQuotas() {
    redis.expect("HINCRBY h a 50 => :50");
    TenantId acme = new TenantId("acme");
    createKey("app", acme, Role.COUNTER, "*");
    node.keys.limit(acme, new TenantLimits(0, 5, 1));

    redis.expect(
        """
        AUTH app => +OK
        HGET h a => nil
        HINCRBY h a 3 => :3
        HSET g a 1 => -ERR limit_reached: .*
        HINCRBY h b 3 => .* limit_reached: .*
        HMGET h a b => ['3', nil]
        HINCRBY h a 2 => :5
        """);
  }

  private void createKey(String name, TenantId tenant, Role role, String... patterns) {
    node.keys.create(
        name,
        tenant,
        new Grants(List.of(new Grant(role, Stream.of(patterns).map(NamePattern::new).toList()))));
  }
}
