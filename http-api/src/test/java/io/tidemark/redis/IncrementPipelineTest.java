package io.tidemark.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.http.ObservedNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Pipelined commands for many keys give what they would give one by one. */
final class IncrementPipelineTest {

  @AutoClose private final ObservedNode node = new ObservedNode();
  @AutoClose private final TestConnection redis = new TestConnection(node);

  @Test
  void repeatedKeysGetTheirNumbersInOrder() {
    redis.expect(
        """
        INCR a => :1
        INCR b => :1
        INCR a => :2
        INCRBY b 5 => :6
        INCR b => :7
        INCR a => :3
        GET a => '3'
        GET b => '7'
        EXISTS c => :0
        """);
  }

  @Test
  void eachCommandGetsItsOwnError() {
    node.put(
        "short",
        NamespaceRule.of(
            SequenceRule.plain(
                SequenceMode.MONOTONIC, 1, 1, 2, new SequenceRule.RangeSize(1, 100))));
    node.put("uuids", NamespaceRule.of(Kind.UUID7));

    redis.expect(
        """
        INCR short => :1
        INCR uuids => -WRONGTYPE .*
        INCR short => :2
        INCR new => :1
        INCR short => -ERR sequence_exhausted.*
        """);
  }

  @Test
  void aSkewedPipelineCountsEachKeyDensely() {
    Random random = new Random(1);
    Map<String, Integer> counts = new HashMap<>();
    List<String> commands = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      String key = "conv:" + random.nextInt(1 + random.nextInt(100));
      int by = random.nextInt(20) == 0 ? 3 : 1;
      commands.add("INCRBY %s %d".formatted(key, by));
      expected.add(":" + counts.merge(key, by, Integer::sum));
    }

    assertEquals(expected, redis.send(commands));
  }

  @Test
  void aNewKeyIsCreatedByItsFirstIncrement() {
    redis.expect("INCRBY Conv:17 3 => :3");

    assertEquals(
        List.of("Conv:17"),
        node.issued.stream().map(request -> request.creation().spelling()).toList());
  }
}
