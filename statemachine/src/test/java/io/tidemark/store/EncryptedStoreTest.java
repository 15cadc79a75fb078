package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.crypto.DataKey;
import io.tidemark.crypto.MasterKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance suite on an encrypted store, and tests scans of hidden keys. */
final class EncryptedStoreTest extends StoreConformance {
  private static final long MAP_BYTES = 1 << 28;
  private static final List<TenantId> TENANTS = List.of(new TenantId("acme"), TenantId.DEFAULT);

  private final DataKey dataKey = DataKey.generate(MasterKey.generate());

  @TempDir private Path directory = Path.of("");

  @Override
  Store open() {
    return HybridStore.openEmpty(directory.resolve("conformance"), MAP_BYTES, dataKey);
  }

  /** The suite's tables are in LMDB by default. */
  @Nested
  final class InRocksDb extends StoreConformance {
    @Override
    Store open() {
      return HybridStore.open(
          directory.resolve("rocks"), MAP_BYTES, RocksDatabase.Mode.CREATE, _ -> true, dataKey);
    }
  }

  private HybridStore newStore() {
    return HybridStore.openEmpty(directory.resolve("live"), MAP_BYTES, dataKey);
  }

  @Test
  void equalDeadlinesStayInKeyOrderThroughChangesAndRollbacks() {
    Random random = new Random(7);
    NavigableSet<TransactionDeadline> committed = new TreeSet<>();
    try (HybridStore store = newStore()) {
      for (int round = 0; round < 200; round++) {
        NavigableSet<TransactionDeadline> expected = new TreeSet<>(committed);
        Consumer<Tables> change = tables -> changeAndCompare(tables, expected, random);
        if (random.nextInt(5) == 0) {
          Consumer<Tables> failing =
              change.andThen(_ -> {
                throw new CancellationException();
              });
          assertThrows(CancellationException.class, () -> store.writeOnly(failing));
        } else {
          store.writeOnly(change);
          committed.clear();
          committed.addAll(expected);
        }
      }
      assertEquals(
          List.copyOf(committed),
          store.read(view -> scan(view, TransactionDeadline.first(false), Integer.MAX_VALUE)));

      List<TransactionDeadline> unordered = new ArrayList<>();
      store.read(view -> {
        view.table(TransactionDeadline.TABLE)
            .scanUnordered(
                TransactionDeadline.first(false), null, _ -> true, (key, _) -> unordered.add(key));
        return true;
      });
      assertNotEquals(List.copyOf(committed), unordered);
      assertEquals(committed, new TreeSet<>(unordered));
      assertEquals(
          committed.stream().map(TransactionDeadline::endMillis).toList(),
          unordered.stream().map(TransactionDeadline::endMillis).toList());
    }
  }

  private static void changeAndCompare(
      Tables tables, NavigableSet<TransactionDeadline> expected, Random random) {
    for (int i = 0; i < 8; i++) {
      TransactionDeadline key = randomDeadline(random);
      if (random.nextInt(3) > 0) {
        tables.table(TransactionDeadline.TABLE).put(key, OneRow.KEY);
        expected.add(key);
      } else {
        tables.table(TransactionDeadline.TABLE).delete(key);
        expected.remove(key);
      }
      TransactionDeadline from = randomDeadline(random);
      int count = 1 + random.nextInt(20);
      assertEquals(
          expected.tailSet(from, true).stream().limit(count).toList(), scan(tables, from, count));
    }
  }

  private static TransactionDeadline randomDeadline(Random random) {
    return new TransactionDeadline(
        random.nextBoolean(),
        random.nextInt(2),
        new TransactionKey(TENANTS.get(random.nextInt(2)), "t" + random.nextInt(25)));
  }

  private static List<TransactionDeadline> scan(View view, TransactionDeadline from, int count) {
    List<TransactionDeadline> found = new ArrayList<>();
    view.table(TransactionDeadline.TABLE)
        .scan(from, (key, _) -> found.add(key) && found.size() < count);
    return found;
  }

  /** If each of these scans sorted the remaining rows, they would decrypt 50 million. */
  @Test
  @Timeout(30)
  void manyEqualDeadlinesAreConsumedInOrderWithoutASortForEach() {
    NavigableSet<TransactionDeadline> expected = new TreeSet<>();
    for (int i = 0; i < 3 * SortedHeads.KEYS_MAX; i++) {
      expected.add(
          new TransactionDeadline(false, 1, new TransactionKey(TenantId.DEFAULT, "t" + i)));
    }
    try (HybridStore store = newStore()) {
      store.writeOnly(tables ->
          expected.forEach(key -> tables.table(TransactionDeadline.TABLE).put(key, OneRow.KEY)));
      for (TransactionDeadline next : expected) {
        store.writeOnly(tables -> {
          assertEquals(List.of(next), scan(tables, TransactionDeadline.first(false), 1));
          tables.table(TransactionDeadline.TABLE).delete(next);
        });
      }
    }
  }

  @Test
  void aPoolsNumbersAreInOrderAndATenantsScanFindsAllPools() {
    List<PoolNumberKey> all = new ArrayList<>();
    for (TenantId tenant : TENANTS) {
      for (int i = 0; i < 10 * 30; i++) {
        all.add(new PoolNumberKey(new NamespaceKey(tenant, new NamespaceName("p" + i / 30)), i));
      }
    }
    try (HybridStore store = newStore()) {
      store.writeOnly(tables -> {
        Table<PoolNumberKey, PoolNumberRecord> table = tables.table(PoolNumberRecord.TABLE);
        all.forEach(key -> table.put(key, new PoolNumberRecord("h", TimeWindow.EMPTY, 1)));
        for (int i = 0; i < all.size(); i += 30) {
          NamespaceKey pool = all.get(i).pool();
          List<PoolNumberKey> found = new ArrayList<>();
          table.scanNumbers(
              new PoolNumberKey(pool, 0),
              key -> key.pool().equals(pool),
              (key, _) -> found.add(key));
          assertEquals(all.subList(i, i + 30), found);
        }
        List<PoolNumberKey> found = new ArrayList<>();
        table.scanUnordered(
            new PoolNumberKey(NamespaceKey.first(TENANTS.getFirst()), 0),
            null,
            key -> key.pool().tenant().equals(TENANTS.getFirst()),
            (key, _) -> found.add(key));
        assertEquals(all.subList(0, 300), found.stream().sorted().toList());
      });
    }
  }
}
