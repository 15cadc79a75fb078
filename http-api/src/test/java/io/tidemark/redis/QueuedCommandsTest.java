package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SequenceRule.RangeSize;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.service.request.Problem;
import io.tidemark.redis.keyspace.PlainRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** {@code MULTI} and {@code EXEC}: all commands run as one step, or none runs. */
final class QueuedCommandsTest {

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

  /** The response to {@code EXEC}. */
  private String exec(List<String> commands) {
    List<String> all = new ArrayList<>(commands);
    all.addFirst("MULTI");
    all.add("EXEC");
    return redis.send(all).getLast();
  }

  private String exec(String commands) {
    return exec(List.of(commands.split("; ", -1)));
  }

  @Test
  void nothingRunsBeforeExecOrAfterDiscard() {
    redis.expect(
        """
        MULTI => +OK
        INCR a => +QUEUED
        INCR a => +QUEUED
        DISCARD => +OK
        EXEC => -ERR EXEC without MULTI
        DISCARD => -ERR DISCARD without MULTI
        MULTI => +OK
        INCR a => +QUEUED
        RESET => +RESET
        EXEC => -ERR EXEC without MULTI
        EXISTS a => :0
        MULTI => +OK
        EXEC => []
        MULTI => +OK
        INCR a => +QUEUED
        QUIT => +OK
        """);
    assertEquals(0, node.issued.size());
  }

  @Test
  void theCommonTransactionsTakeOneReservationEach() {
    assertEquals("[:1]", exec("INCR a"));
    assertEquals("[:2, :1]", exec("INCR a; EXPIRE a 86400"));
    assertEquals("[:3, :4, :14, '14']", exec("INCR a; INCR a; INCRBY a 10; GET a"));
    assertEquals("[+OK, :101]", exec("SET b 100 EX 86400 NX; INCR b"));
    assertEquals("[nil, :102]", exec("SET b 100 EX 86400 NX; INCR b"));
    assertEquals(5, node.issued.size());
  }

  @Test
  void readsSeeTheKeyAsItIsAtTheirPosition() {
    assertEquals(
        "[nil, :0, :-2, :0, :1, '1', +string, :-1]",
        exec("GET a; EXISTS a; TTL a; EXPIRE a 9; INCR a; GET a; TYPE a; TTL a"));
    assertEquals("['1', :2]", exec("GET a; INCR a"));
    assertEquals("[:0, '2']", exec("SETNX a 7; GET a"));
    assertEquals("[+OK, '7', :1]", exec("SET b 7; GET b; EXPIRE b 9"));
    assertEquals("[+PONG, :3, 'x', +OK]", exec("PING; INCR a; ECHO x; UNWATCH"));
    redis.send(List.of("HELLO 3"));
    assertEquals("[_, :4]", exec("SET a 0 NX; INCR a"));
  }

  @Test
  void aNestedMultiOrWatchIsAnErrorThatLeavesTheTransactionIntact() {
    redis.expect(
        """
        MULTI => +OK
        MULTI => -ERR MULTI calls can not be nested
        WATCH a => -ERR WATCH inside MULTI is not allowed
        INCR a => +QUEUED
        EXEC => [:1]
        """);
  }

  @Test
  void oneRefusedCommandAbortsAllOfThem() {
    Map.of(
            "INCR a; INCR b", "one key only",
            "INCR a; GET b", "one key only",
            "SET a 5; INCR a", "SET without NX",
            "INCR a; SET a 5 NX", "SET must be the first",
            "INCR a; DEL a; INCR a", "unknown command 'DEL'",
            "INCR a; INCR", "wrong number of arguments",
            "INCR a; INCRBY a -1", "increment must be",
            "INCR a; EXPIRE a soon", "not an integer",
            "INCR a; HELLO 3", "not allowed inside a transaction",
            "INCRBY a 10000; INCR a", "at most 10000 numbers")
        .forEach((commands, cause) -> {
          String error = exec(commands);
          assertTrue(error.startsWith("-EXECABORT ") && error.contains(cause), error);
        });
    redis.expect(
        """
        MULTI => +OK
        INCR a => +QUEUED
        INCR b => -ERR a transaction is atomic for one key only.*transaction=False.*
        INCR a => +QUEUED
        EXEC now => -EXECABORT Transaction discarded because of: ERR wrong number.*
        EXISTS a => :0
        """);
    assertEquals(0, node.issued.size());
  }

  @Test
  void theQueueIsBounded() {
    String full = "a transaction holds at most";
    assertTrue(exec(Collections.nCopies(QueuedCommands.COMMANDS_MAX + 1, "INCR a")).contains(full));
    assertTrue(exec(Collections.nCopies(3, "ECHO " + "x".repeat(60_000))).contains(full));
    assertEquals(0, node.issued.size());
    assertTrue(exec(Collections.nCopies(QueuedCommands.COMMANDS_MAX, "INCR a")).endsWith(":1024]"));
  }

  @Test
  void aWatchedTransactionNeverRuns() {
    redis.expect(
        """
        WATCH a b => +OK
        MULTI => +OK
        INCR a => -ERR a transaction after WATCH can't be atomic.*
        EXEC => -EXECABORT .*WATCH.*
        MULTI => +OK
        INCR a => +QUEUED
        EXEC => [:1]
        WATCH a => +OK
        UNWATCH => +OK
        """);
    assertEquals("[:2]", exec("INCR a"));
  }

  @Test
  void numbersWithAGapAreBurnedAndNeverReturned() {
    node.put("n", NamespaceRule.of(SequenceRule.DEFAULT));
    node.gaps.add(5);
    assertEquals("[:8, :9]", exec("INCR n; INCR n"));
    node.gaps.addAll(List.of(1, 1, 1));
    assertTrue(exec("INCR n; INCR n").matches("\\[-TRYAGAIN .*, -TRYAGAIN .*]"));
  }

  @Test
  void eitherAllIncrementsGetANumberOrNone() {
    node.put(
        "n",
        NamespaceRule.of(SequenceRule.plain(SequenceMode.RANGE, 1, 1, 1, new RangeSize(1, 1))));
    String none =
        "-ERR sequence_exhausted: namespace n has 1 values left up to its max 1, 2 were asked for";
    assertEquals(List.of(none, "+PONG", none).toString(), exec("INCR n; PING; INCR n"));
    assertTrue(exec("INCR n; GET n").startsWith("[-WRONGTYPE"), "GET is refused in mode range");
    assertEquals("[:1]", exec("INCR n"));
  }

  @Test
  void permissionsAreCheckedAtExecBeforeAnythingRuns() {
    node.put("n", PlainRule.startingAt(1));
    node.keys.create("issuer", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ISSUER))));
    redis.expect("AUTH issuer => +OK");

    assertTrue(exec("INCR n; GET n").matches("\\[-NOPERM .*, -NOPERM .*]"));
    assertEquals("[nil, :1, :1, :-1]", exec("SET n 0 NX; INCR n; EXPIRE n 9; TTL n"));
    redis.expect("MULTI => +OK\nINCR n => +QUEUED");
    node.keys.create("admin", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ADMIN))));
    node.keys.revoke("issuer");
    redis.expect("EXEC => -EXECABORT .*WRONGPASS.*\nEXEC => -WRONGPASS.*");
    assertEquals(1, node.issued.size());
  }

  @Test
  void aNodeThatIsStartingOpensTheTransactionSoThatItsCommandsNeverRunAlone() {
    node.keys.create("admin", TenantId.DEFAULT, new Grants(List.of(new Grant(Role.ADMIN))));
    node.problem = Problem.unavailable(Problem.Code.NOT_READY, "it starts");

    redis.expect("MULTI => +OK\nINCR a => -LOADING .*\nDISCARD => +OK");
  }

  /** Seeded, against a model of one Redis key. */
  @Test
  void randomTransactionsReturnWhatRedisReturns() {
    Random random = new Random(1);
    for (int key = 0; key < 30; key++) {
      Long value = null;
      for (int round = 0; round < 3; round++) {
        List<String> commands = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        if (random.nextInt(3) == 0) {
          long start = random.nextInt(3);
          commands.add("SET k%d %d NX PX 5".formatted(key, start));
          expected.add(value == null ? "+OK" : "nil");
          value = value == null ? start : value;
        }
        for (int i = random.nextInt(5); i > 0; i--) {
          switch (random.nextInt(4)) {
            case 0 -> {
              int count = 1 + random.nextInt(3);
              value = (value == null ? 0 : value) + count;
              commands.add("INCRBY k%d %d".formatted(key, count));
              expected.add(":" + value);
            }
            case 1 -> {
              commands.add("GET k" + key);
              expected.add(value == null ? "nil" : "'" + value + "'");
            }
            default -> {
              commands.add((random.nextBoolean() ? "EXISTS k%d" : "EXPIRE k%d 9").formatted(key));
              expected.add(value == null ? ":0" : ":1");
            }
          }
        }
        assertEquals(expected.toString(), exec(commands), commands::toString);
      }
    }
  }
}
