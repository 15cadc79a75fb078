package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.event.EventRecord;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.state.IdempotencyIndex;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.TenantId;
import io.tidemark.encoding.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the conformance suite with every table in RocksDB, and tests checkpoints. */
final class HybridStoreTest extends StoreConformance {

  private static final long MAP_BYTES = 1 << 28;

  @TempDir private Path directory = Path.of("");

  @Override
  Store open() {
    return HybridStore.open(
        directory.resolve("conformance"), MAP_BYTES, RocksDatabase.Mode.CREATE, _ -> true, null);
  }

  @Test
  void randomChangesMatchASortedMapWhileCheckpointsAreWritten() throws Exception {
    Random random = new Random(7);
    NavigableMap<TransactionDeadline, OneRow> expected = new TreeMap<>();
    try (HybridStore store = newCluster()) {
      for (int round = 0; round < 10; round++) {
        Path target = directory.resolve("checkpoint-" + round);
        CompletableFuture<?> checkpoint =
            CompletableFuture.runAsync(() -> store.checkpoint(target, view -> true));
        for (int i = 0; i < 100 || !checkpoint.isDone(); i++) {
          store.writeOnly(tables ->
              changeAndCompare(tables.table(TransactionDeadline.TABLE), expected, random));
          store.read(
              view -> compare(view.table(TransactionDeadline.TABLE), expected, deadline(random)));
        }
        checkpoint.get();
        store.verifyHistory(() -> true);
      }
    }
  }

  private static void changeAndCompare(
      Table<TransactionDeadline, OneRow> table,
      NavigableMap<TransactionDeadline, OneRow> expected,
      Random random) {
    for (int i = 0; i < 5; i++) {
      TransactionDeadline key = deadline(random);
      if (random.nextBoolean()) {
        table.put(key, OneRow.KEY);
        expected.put(key, OneRow.KEY);
      } else {
        table.delete(key);
        expected.remove(key);
      }
    }
    compare(table, expected, deadline(random));
  }

  private static boolean compare(
      ReadableTable<TransactionDeadline, OneRow> table,
      NavigableMap<TransactionDeadline, OneRow> expected,
      TransactionDeadline from) {
    List<TransactionDeadline> found = new ArrayList<>();
    table.scan(from, (key, _) -> found.add(key));
    assertEquals(List.copyOf(expected.tailMap(from, true).keySet()), found);
    assertEquals(expected.get(from), table.get(from));
    assertEquals(expected.size(), table.rows());
    return true;
  }

  /** Release 1.4.0 reports the ended deadlines under the table's name, and a difference halts. */
  @Test
  void theTwoPartsOfTheDeadlinesAreComparedSeparately() {
    TransactionKey transaction = deadline(new Random(1)).transaction();
    try (HybridStore store = newCluster()) {
      store.writeOnly(tables -> {
        Table<TransactionDeadline, OneRow> table = tables.table(TransactionDeadline.TABLE);
        table.put(new TransactionDeadline(true, 1, transaction), OneRow.KEY);
        table.put(new TransactionDeadline(false, 2, transaction), OneRow.KEY);
        table.put(new TransactionDeadline(false, 3, transaction), OneRow.KEY);
        tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(7));
      });

      Map<String, TableTotals> totals = store.comparableTotals();
      assertEquals(
          store.historyTotals().of(TransactionDeadline.TABLE), totals.get("transaction_ends"));
      assertEquals(2, totals.get("open_transaction_ends").rows());
      assertEquals(1, totals.get(LineRecord.TABLE.name()).rows());
      assertFalse(totals.containsKey(IdempotencyIndex.REQUESTS.name()));
    }
  }

  /** This table is split between LMDB and RocksDB. */
  private static TransactionDeadline deadline(Random random) {
    return new TransactionDeadline(
        random.nextInt(4) > 0, random.nextInt(30), new TransactionKey(TenantId.DEFAULT, "a"));
  }

  @Test
  void checkpointsAndReadersSeeBothPartsAtOneIndex() throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    try (HybridStore store = newCluster();
        ExecutorService threads = Executors.newFixedThreadPool(2)) {
      Future<?> writer =
          threads.submit(() -> {
            while (!done.get()) {
              appendEvent(store);
            }
          });
      Future<?> reader =
          threads.submit(() -> {
            while (!done.get()) {
              store.read(HybridStoreTest::requireOneEventPerEntry);
            }
          });
      try {
        for (int i = 0; i < 10; i++) {
          Path target = directory.resolve("checkpoint-" + i);
          long index = store.checkpoint(target, view -> view.cluster().applied().index());
          try (CheckpointReader checkpoint = CheckpointReader.open(target, null)) {
            AtomicLong events = new AtomicLong();
            checkpoint.forEach(EventRecord.TABLE, (_, _) -> events.incrementAndGet());
            assertEquals(index, checkpoint.totals().index());
            assertEquals(index + 1, events.get());
          }
        }
      } finally {
        done.set(true);
      }
      writer.get();
      reader.get();
    }
  }

  private static boolean requireOneEventPerEntry(View view) {
    long index = view.cluster().applied().index();
    assertEquals(index >= 0, view.table(EventRecord.TABLE).get(Math.max(0, index)) != null);
    assertNull(view.table(EventRecord.TABLE).get(index + 1));
    return true;
  }

  @Test
  void aCorruptBlockFailsLookupsAndScansAndIsNeverAnAbsentRow() throws IOException {
    Path reopened = Files.createDirectory(directory.resolve("reopened"));
    try (HybridStore store = newCluster()) {
      for (int i = 0; i < 2_000; i++) {
        appendEvent(store);
      }
      store.checkpoint(HybridStore.historyIn(reopened), view -> true);
    }
    try (Stream<Path> files = Files.list(HybridStore.historyIn(reopened))) {
      Path table = files.filter(file -> file.toString().endsWith(".sst")).findFirst().orElseThrow();
      byte[] bytes = Files.readAllBytes(table);
      bytes[bytes.length / 2] ^= 1;
      Files.write(table, bytes);
    }
    try (HybridStore store = HybridStore.openCheckpoint(reopened, MAP_BYTES, null)) {
      assertCorrupt(() ->
          store.read(view ->
              LongStream.range(0, 2_000)
                  .allMatch(number -> view.table(EventRecord.TABLE).get(number) != null)));
      assertCorrupt(
          () -> store.writeOnly(tables -> tables.table(EventRecord.TABLE).scanAll((_, _) -> true)));
      assertCorrupt(() -> store.verifyHistory(() -> true));
    }
  }

  private static void assertCorrupt(Runnable reading) {
    assertTrue(assertThrows(StoreFailedException.class, reading::run).isCorruptHistory());
  }

  @Test
  void rowsThatDifferFromTheTotalsAreFound() {
    Path reopened = directory.resolve("live");
    try (HybridStore store = newCluster()) {
      appendEvent(store);
      store.checkpoint(directory.resolve("history"), view -> true);
    }
    try (RocksDatabase database =
        RocksDatabase.open(directory.resolve("history"), RocksDatabase.Mode.EXISTING, null)) {
      byte[] key =
          HistoryTables.key(
              EventRecord.TABLE.tag(), Schema.CURRENT.encodingOf(EventRecord.TABLE).encodeKey(0L));
      Map<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
      changes.put(key, new byte[] {1});
      database.write(changes);
      assertDoesNotThrow(() -> database.checkpoint(reopened.resolve("changed")));
    }
    try (CheckpointReader checkpoint = CheckpointReader.open(reopened.resolve("changed"), null)) {
      assertCorrupt(() -> checkpoint.forEach(EventRecord.TABLE, (_, _) -> {}));
    }
  }

  @Test
  void aDirectoryWithoutACheckpointDoesNotOpenAsAnEmptyHistory() {
    assertThrows(
        StoreFailedException.class,
        () -> HybridStore.openCheckpoint(directory.resolve("none"), MAP_BYTES, null));
  }

  @Test
  void writesContinueAfterACheckpointHasFailed() throws IOException {
    try (HybridStore store = newCluster()) {
      Path file = Files.createFile(directory.resolve("file"));
      assertThrows(
          UncheckedIOException.class,
          () -> store.checkpoint(file.resolve("checkpoint"), view -> true));
      appendEvent(store);
      assertTrue(store.read(HybridStoreTest::requireOneEventPerEntry));
    }
  }

  private HybridStore newCluster() {
    HybridStore store = HybridStore.openEmpty(directory.resolve("live"), MAP_BYTES);
    store.writeOnly(
        tables -> ReplicatedState.begin(tables, "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab"));
    return store;
  }

  /** Advances the log index in LMDB, and stores an event with that number in RocksDB. */
  private static void appendEvent(Store store) {
    store.writeOnly(tables -> {
      long index = tables.cluster().applied().index() + 1;
      ReplicatedState.advance(tables, new LogPosition(1, index));
      String line =
          UUID.nameUUIDFromBytes(Long.toString(index).getBytes(StandardCharsets.UTF_8)).toString();
      tables.table(EventRecord.TABLE).put(index, new EventRecord(TenantId.DEFAULT, 0, line));
    });
  }
}
