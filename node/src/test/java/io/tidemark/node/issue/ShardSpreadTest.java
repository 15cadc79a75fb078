package io.tidemark.node.issue;

import static io.tidemark.node.issue.TestingNode.ids;
import static io.tidemark.node.issue.TestingNode.key;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.namespace.SnowflakeRule;
import io.tidemark.layout.KsuidText;
import io.tidemark.layout.SnowflakeLayout;
import io.tidemark.layout.SnowflakePreset;
import io.tidemark.layout.UlidText;
import io.tidemark.node.issue.support.IdGenerator;
import io.tidemark.node.log.TestingClock;
import io.tidemark.period.Reset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** IDs spread over shards as documented, even if no two requests share a tick. */
final class ShardSpreadTest {

  private static final int REQUESTS = 800;

  private final TestingCluster cluster = new TestingCluster();
  private final TestingNode node = cluster.node(1);
  private final IdGenerators generators =
      new IdGenerators(node.context, node::live, TestingClock.START_MILLIS);

  @ParameterizedTest
  @EnumSource
  void everyKindSpreadsByItsLowBits(Kind kind) {
    node.put(
        "orders",
        kind == Kind.SEQUENCE ? NamespaceRule.of(SequenceRule.DEFAULT) : NamespaceRule.of(kind));
    assertSpread(kind == Kind.OBJECTID ? 1_000 : 16, id -> lowBits(kind, id));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SONYFLAKE")
  void aPresetThatEndsInItsSequenceSpreads(SnowflakePreset preset) {
    put(preset);
    assertSpread(preset.layout().timeUnitMillis(), Long::parseLong);
  }

  @Test
  void theHighestBitsOfTheSequenceSpreadToo() {
    node.put("orders", NamespaceRule.of(Kind.SNOWFLAKE53));
    assertSpread(16, id -> Long.parseLong(id) >> 3);
  }

  @Test
  void sonyflakesNeedHashing() {
    put(SnowflakePreset.SONYFLAKE);
    assertEquals(1, issue(1, 10).stream().map(id -> Long.parseLong(id) % 16).distinct().count());
    assertSpread(10, ShardSpreadTest::crc32);
  }

  @Test
  void anOpaqueNumberSpreads() {
    node.put("orders", SequenceRule.DEFAULT.withTemplate("{opaque:10}", Reset.NONE, "UTC"));
    assertSpread(16, Long::parseLong);
  }

  private void put(SnowflakePreset preset) {
    SnowflakeRule rule =
        SnowflakeRule.of(preset.layout()).since(SnowflakeLayout.EPOCH_DEFAULT_MILLIS);
    node.put("orders", NamespaceRule.of(Kind.SNOWFLAKE, new Form.LaidOut(rule)));
  }

  private void assertSpread(int pauseMillis, ToLongFunction<String> shardKey) {
    for (int batch : List.of(1, 3)) {
      int[] shards = new int[16];
      issue(batch, pauseMillis)
          .forEach(id -> shards[Math.floorMod(shardKey.applyAsLong(id), shards.length)]++);
      int mean = REQUESTS * batch / shards.length;
      assertTrue(
          Arrays.stream(shards).allMatch(count -> count > mean / 2 && count < mean * 2),
          Arrays.toString(shards));
    }
  }

  private List<String> issue(int batch, int pauseMillis) {
    IdGenerator generator = requireNonNull(generators.ofNamespace(key("orders")));
    List<String> issued = new ArrayList<>();
    for (int i = 0; i < REQUESTS; i++) {
      issued.addAll(ids(generator.issue(batch, node.leaderTracker.deadlineNanos())));
      cluster.passMillis(pauseMillis);
    }
    return issued;
  }

  private static long lowBits(Kind kind, String id) {
    return switch (kind) {
      case SNOWFLAKE, SNOWFLAKE53, SEQUENCE, TIMESTAMP -> Long.parseLong(id);
      case UUID7, UUID4, OBJECTID -> Long.parseLong(id.substring(id.length() - 4), 16);
      case ULID, TYPEID -> UlidText.parse(id).orElseThrow().least();
      case KSUID -> KsuidText.parse(id).orElseThrow().payload().least();
      case NANOID -> Base64.getUrlDecoder().decode(id.substring(id.length() - 4))[2];
    };
  }

  private static long crc32(String id) {
    CRC32 crc = new CRC32();
    crc.update(id.getBytes(StandardCharsets.US_ASCII));
    return crc.getValue();
  }
}
