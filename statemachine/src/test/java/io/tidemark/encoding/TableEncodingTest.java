package io.tidemark.encoding;

import static io.tidemark.property.Property.forAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.command.ProposalId;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.Form;
import io.tidemark.core.namespace.Kind;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRecord.PastUse;
import io.tidemark.core.namespace.NamespaceRule;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class TableEncodingTest {

  @Test
  void rowsRoundTrip() {
    forAll(any -> {
      AnyValue values = new AnyValue(any.seed());
      checkRow(TableEncoding.NAMESPACES, values.namespaceKey(), values.namespaceRecord());
      checkRow(TableEncoding.LINES, values.lineKey(), values.lineRecord());
      checkRow(TableEncoding.RANGES, values.rangeKey(), values.rangeRecord());
      checkRow(TableEncoding.INCARNATIONS, values.incarnation(), values.incarnationRecord());
      checkRow(TableEncoding.WORKERS, values.worker(), values.workerRecord());
      ClusterRecord cluster = values.clusterRecord();
      assertEquals(cluster, RecordEncoding.decodeCluster(RecordEncoding.encode(cluster)));
    });
  }

  @Test
  void encodedKeysSortLikeTheKeys() {
    forAll(
        5_000,
        any -> {
          AnyValue values = new AnyValue(any.seed());
          checkOrder(TableEncoding.NAMESPACES, values, AnyValue::namespaceKey);
          checkOrder(TableEncoding.LINES, values, AnyValue::lineKey);
          checkOrder(TableEncoding.RANGES, values, AnyValue::rangeKey);
          checkOrder(TableEncoding.INCARNATIONS, values, AnyValue::incarnation);
          checkOrder(TableEncoding.WORKERS, values, AnyValue::worker);
        });
  }

  @Test
  void aNameSortsBeforeTheNamesThatItIsAPrefixOf() {
    byte[] shorter = key("a", "z");
    byte[] longer = key("a-b", "a");
    assertTrue(Arrays.compareUnsigned(shorter, longer) < 0);
  }

  @Test
  void theLongestKeyIsWithinTheBound() {
    LineKey line =
        new LineKey(new TenantId("t".repeat(63)), Long.MAX_VALUE, new PeriodLabel("p".repeat(32)));
    assertTrue(
        TableEncoding.RANGES.encodeKey(new RangeKey(line, Long.MAX_VALUE)).length
            <= TableEncoding.KEY_BYTES_MAX);
    assertTrue(key("t".repeat(63), "n".repeat(63)).length <= TableEncoding.KEY_BYTES_MAX);
  }

  @Test
  void noTenantKeyCollidesWithTheClusterKey() {
    assertEquals(0, TableEncoding.INCARNATIONS.encodeKey(Samples.INCARNATION)[0]);
    assertEquals(0, TableEncoding.WORKERS.encodeKey(Samples.WORKER)[0]);
    assertEquals(0, RecordEncoding.clusterKey()[0]);
    assertThrows(IllegalArgumentException.class, () -> new TenantId(""));
    assertNotEquals(0, key("0", "a")[0]);
  }

  @Test
  void labelsAreWrittenInOneOrderWhateverTheOrderOfTheMap() {
    SortedMap<String, String> reversed = new TreeMap<>(Collections.reverseOrder());
    reversed.put("a", "1");
    reversed.put("b", "2");
    NamespaceRule rule =
        new NamespaceRule(Kind.UUID7, null, "", reversed, Form.standardOf(Kind.UUID7), 0);
    NamespaceRule same =
        new NamespaceRule(
            Kind.UUID7, null, "", new TreeMap<>(rule.labels()), Form.standardOf(Kind.UUID7), 0);
    assertEquals(rule, same);
    assertArrayEquals(
        TableEncoding.NAMESPACES.encode(withRule(rule)),
        TableEncoding.NAMESPACES.encode(withRule(same)));
  }

  private static NamespaceRecord withRule(NamespaceRule rule) {
    return new NamespaceRecord(
        Samples.TENANT,
        Samples.ORDERS,
        1,
        1,
        rule,
        PastUse.NONE,
        false,
        new ProposalId(0, Samples.INCARNATION),
        0);
  }

  private static byte[] key(String tenant, String name) {
    return TableEncoding.NAMESPACES.encodeKey(
        new NamespaceKey(new TenantId(tenant), new NamespaceName(name)));
  }

  private static <K extends Comparable<? super K>, V> void checkRow(
      TableEncoding<K, V> encoding, K key, V record) {
    byte[] keyBytes = encoding.encodeKey(key);
    assertEquals(key, encoding.decodeKey(keyBytes));
    assertTrue(keyBytes.length <= TableEncoding.KEY_BYTES_MAX);
    byte[] recordBytes = encoding.encode(record);
    assertEquals(record, encoding.decode(recordBytes));
    assertArrayEquals(recordBytes, encoding.encode(encoding.decode(recordBytes)));
  }

  private static <K extends Comparable<? super K>> void checkOrder(
      TableEncoding<K, ?> encoding, AnyValue any, Function<AnyValue, K> keys) {
    K one = keys.apply(any);
    K other = keys.apply(any);
    assertEquals(
        Integer.signum(one.compareTo(other)),
        Integer.signum(Arrays.compareUnsigned(encoding.encodeKey(one), encoding.encodeKey(other))));
  }
}
