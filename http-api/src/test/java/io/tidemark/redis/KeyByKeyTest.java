package io.tidemark.redis;

import static java.util.stream.Collectors.joining;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.http.ObservedNode;
import io.tidemark.node.service.request.Problem;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** {@code MGET}, {@code MSET} and {@code EXISTS} do what the single commands do. */
final class KeyByKeyTest {

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

  @Test
  void keysAreSetAndReadInOrder() {
    redis.expect(
        """
        MSET a 10 b 20 a 15 => +OK
        INCR b => :21
        MGET a missing b a => ['15', nil, '21', '15']
        INCR a => :16
        """);
  }

  @Test
  void existsCountsEachKeyAsOftenAsItIsNamed() {
    redis.expect(
        """
        MSET a 0 b 1 => +OK
        EXISTS a missing b a => :3
        MULTI => +OK
        EXISTS a b => -ERR a transaction is atomic for one key only.*
        """);
  }

  @Test
  void aRepeatedMsetSucceedsAndMovesNothing() {
    redis.expect(
        """
        INCR raised => :1
        MSET raised 50 created 7 => +OK
        MSET raised 50 created 7 => +OK
        INCR raised => :51
        INCR created => :8
        MSET raised 50 created 7 => -ERR namespace raised exists.*; MSET has set 0 of 2 keys
        MGET raised created => ['51', '8']
        """);
  }

  @Test
  void aKeyThatCannotBeSetDoesNotHoldUpTheOthers() {
    redis.expect(
        """
        INCRBY used 9 => :9
        MSET a 1 used 3 b 2 => -ERR namespace used exists.*; MSET has set 2 of 3 keys
        MGET a used b => ['1', '9', '2']
        """);
  }

  @Test
  void aNamespaceOfAnotherKindIsNotReportedAsMissing() {
    node.put("uuids", NamespaceRule.of(Kind.UUID7));

    redis.expect("MGET a uuids b => -WRONGTYPE wrong_kind: namespace uuids .*\nPING => +PONG");
  }

  @Test
  void anInvalidCommandSetsNothing() {
    redis.expect(
        """
        MSET a 1 b => -ERR wrong number of arguments for 'mset' command
        MSET a 1 b two => -ERR value is not an integer.*
        MULTI => +OK
        MSET a 1 => -ERR .* MSET runs key by key; send the commands without MULTI.*
        EXEC => -EXECABORT .*
        EXISTS a => :0
        """);
  }

  @Test
  void aNodeThatCannotServeAsksForARetry() {
    node.problem = Problem.unavailable(Problem.Code.NOT_READY, "it starts");

    redis.expect("MSET a 1 b 2 => -LOADING not_ready: it starts; MSET has set 0 of 2 keys");
  }

  @Test
  void theLongestCommandIsServed() {
    int keys = CommandReader.WORDS_MAX - 1;
    String command = IntStream.range(0, keys).mapToObj(i -> " k" + i).collect(joining());

    redis.expect(
        "SET k%d 5 => +OK\nMGET%s => [%s'5']"
            .formatted(keys - 1, command, "nil, ".repeat(keys - 1)));
  }
}
