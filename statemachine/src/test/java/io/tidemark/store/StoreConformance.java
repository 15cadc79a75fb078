package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.incarnation.IncarnationRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract that every implementation of {@link Store} must meet. */
abstract class StoreConformance {

  private static final String CLUSTER_ID = "4d0c1f5e-8d7b-4e2a-9c3f-0123456789ab";
  private static final long WAIT_SECONDS_MAX = 20;

  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private Store store = new MemoryStore();

  /** A new, empty store. */
  abstract Store open();

  @BeforeEach
  final void begin() {
    store = open();
  }

  @AfterEach
  final void end() {
    threads.shutdownNow();
    store.close();
  }

  @Test
  void anEmptyStoreHoldsNoClusterAndNoRows() {
    assertThrows(BrokenInvariantException.class, () -> store.read(view -> view.cluster()));
    assertEquals(
        List.of(), store.read(view -> keys(view.table(LineRecord.TABLE), line("0", 1, ""))));
  }

  @Test
  void writtenRowsCanBeRead() {
    ClusterRecord cluster = ClusterRecord.genesis(CLUSTER_ID);
    store.writeOnly(tables -> {
      tables.putCluster(cluster);
      tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(10));
    });
    assertEquals(cluster, store.read(view -> view.cluster()));
    assertEquals(Optional.of(mark(10)), stored(store, line("a", 1, "")));
    assertEquals(Optional.empty(), stored(store, line("a", 2, "")));
  }

  @Test
  void aTransactionReadsItsOwnWrites() {
    store.writeOnly(tables -> {
      Table<LineKey, LineRecord> lines = tables.table(LineRecord.TABLE);
      lines.put(line("a", 1, ""), mark(1));
      lines.put(line("a", 1, ""), mark(2));
      lines.put(line("a", 2, ""), mark(3));
      assertEquals(mark(2), lines.get(line("a", 1, "")));
      lines.delete(line("a", 1, ""));
      lines.delete(line("never", 1, ""));
      assertNull(lines.get(line("a", 1, "")));
      assertEquals(List.of(line("a", 2, "")), keys(lines, line("0", 1, "")));
    });
    assertEquals(
        List.of(line("a", 2, "")),
        store.read(view -> keys(view.table(LineRecord.TABLE), line("0", 1, ""))));
  }

  @Test
  void theResultOfTheFunctionIsReturned() {
    assertEquals("written", store.write(tables -> "written"));
    assertEquals("read", store.read(view -> "read"));
  }

  @Test
  void aWriteThatThrowsLeavesNothingBehind() {
    store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
    IllegalStateException thrown = new IllegalStateException("on purpose");
    IllegalStateException caught =
        assertThrows(
            IllegalStateException.class,
            () ->
                store.writeOnly(tables -> {
                  tables.putCluster(ClusterRecord.genesis(CLUSTER_ID));
                  tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(2));
                  tables.table(LineRecord.TABLE).put(line("b", 1, ""), mark(2));
                  tables.table(LineRecord.TABLE).delete(line("a", 1, ""));
                  throw thrown;
                }));
    assertSame(thrown, caught);
    assertEquals(Optional.of(mark(1)), stored(store, line("a", 1, "")));
    assertEquals(Optional.empty(), stored(store, line("b", 1, "")));
    assertThrows(BrokenInvariantException.class, () -> store.read(view -> view.cluster()));
    store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(3)));
    assertEquals(Optional.of(mark(3)), stored(store, line("a", 1, "")));
  }

  @Test
  void aScanVisitsRowsInTheNaturalOrderOfTheirKeys() {
    List<RangeKey> sorted =
        List.of(
            new RangeKey(line("a", 1, ""), 0),
            new RangeKey(line("a", 1, ""), 255),
            new RangeKey(line("a", 1, ""), 256),
            new RangeKey(line("a", 1, ""), Long.MAX_VALUE),
            new RangeKey(line("a", 1, "2026"), 0),
            new RangeKey(line("a", 1, "2026-01"), 0),
            new RangeKey(line("a", 2, ""), 0),
            new RangeKey(line("a", 256, ""), 0),
            new RangeKey(line("a", Long.MAX_VALUE, ""), 0),
            new RangeKey(line("a-b", 1, ""), 0),
            new RangeKey(line("b", 1, ""), 0));
    List<RangeKey> shuffled = new ArrayList<>(sorted);
    Collections.shuffle(shuffled, new Random(7));
    store.writeOnly(
        tables -> shuffled.forEach(key -> tables.table(RangeRecord.TABLE).put(key, range(1))));
    RangeKey lowest = new RangeKey(line("0", 1, ""), 0);
    assertEquals(sorted, store.read(view -> keys(view.table(RangeRecord.TABLE), lowest)));
    for (int i = 0; i < sorted.size(); i++) {
      RangeKey from = sorted.get(i);
      assertEquals(
          sorted.subList(i, sorted.size()),
          store.read(view -> keys(view.table(RangeRecord.TABLE), from)));
    }
  }

  @Test
  void aScanStartsAtTheFirstKeyAtOrAboveTheGivenOne() {
    store.writeOnly(tables -> {
      tables.table(RangeRecord.TABLE).put(new RangeKey(line("a", 1, ""), 10), range(20));
      tables.table(RangeRecord.TABLE).put(new RangeKey(line("a", 1, ""), 30), range(40));
    });
    RangeKey between = new RangeKey(line("a", 1, ""), 11);
    assertEquals(
        List.of(new RangeKey(line("a", 1, ""), 30)),
        store.read(view -> keys(view.table(RangeRecord.TABLE), between)));
    RangeKey behind = new RangeKey(line("a", 1, ""), 31);
    assertEquals(List.of(), store.read(view -> keys(view.table(RangeRecord.TABLE), behind)));
  }

  @Test
  void theVisitorCanStopAScan() {
    store.writeOnly(tables -> {
      for (int i = 1; i <= 5; i++) {
        tables.table(LineRecord.TABLE).put(line("a", i, ""), mark(i));
      }
    });
    List<Long> seen = new ArrayList<>();
    store.read(view -> {
      view.table(LineRecord.TABLE)
          .scan(
              line("a", 2, ""),
              (key, value) -> {
                seen.add(value.highWaterMark());
                return seen.size() < 2;
              });
      return true;
    });
    assertEquals(List.of(2L, 3L), seen);
  }

  @Test
  void aVisitorMayReadThisTableAndOthers() {
    store.writeOnly(tables -> {
      tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1));
      tables.table(LineRecord.TABLE).put(line("a", 2, ""), mark(2));
      tables.table(RangeRecord.TABLE).put(new RangeKey(line("a", 1, ""), 7), range(9));
    });
    List<LineRecord> seen = new ArrayList<>();
    store.read(view -> {
      view.table(LineRecord.TABLE)
          .scan(
              line("a", 1, ""),
              (key, value) -> {
                assertEquals(value, view.table(LineRecord.TABLE).get(key));
                assertEquals(
                    1,
                    keys(view.table(RangeRecord.TABLE), new RangeKey(line("a", 1, ""), 0)).size());
                seen.add(value);
                return true;
              });
      return true;
    });
    assertEquals(List.of(mark(1), mark(2)), seen);
  }

  @Test
  void aReaderSeesAConsistentSnapshotAndDoesNotWaitForTheWriter() throws Exception {
    store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
    CountDownLatch written = new CountDownLatch(1);
    CountDownLatch readingBegan = new CountDownLatch(1);
    CountDownLatch committed = new CountDownLatch(1);
    Future<?> writer =
        threads.submit(() ->
            store.writeOnly(tables -> {
              tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(2));
              written.countDown();
              await(readingBegan);
            }));
    Future<?> reader =
        threads.submit(() ->
            store.read(view -> {
              await(written);
              assertEquals(mark(1), view.table(LineRecord.TABLE).get(line("a", 1, "")));
              readingBegan.countDown();
              await(committed);
              assertEquals(mark(1), view.table(LineRecord.TABLE).get(line("a", 1, "")));
              return true;
            }));
    get(writer);
    committed.countDown();
    get(reader);
    assertEquals(Optional.of(mark(2)), stored(store, line("a", 1, "")));
  }

  @Test
  void readersSeeTheClusterAndTheRowsOfOneCommitWhileWritesCommitAndFail() throws Exception {
    store.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER_ID));
    store.writeOnly(tables -> applyIndex(tables, 0));
    Future<?> writer =
        threads.submit(() -> {
          for (long next = 1; next <= 2_000; next++) {
            long index = next;
            assertThrows(
                IllegalStateException.class,
                () ->
                    store.writeOnly(tables -> {
                      ReplicatedState.advance(tables, new LogPosition(1, 2 * index));
                      throw new IllegalStateException("on purpose");
                    }));
            store.writeOnly(tables -> applyIndex(tables, index));
          }
        });
    while (!writer.isDone()) {
      store.read(view -> {
        assertEquals(
            mark(view.cluster().applied().index()),
            view.table(LineRecord.TABLE).get(line("a", 1, "")));
        return true;
      });
    }
    writer.get();
    assertEquals(2_000, store.read(View::cluster).applied().index());
  }

  private static void applyIndex(Tables tables, long index) {
    ReplicatedState.advance(tables, new LogPosition(1, index));
    tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(index));
  }

  @Test
  void writersRunOneAtATime() throws Exception {
    store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(0)));
    Runnable increments =
        () -> {
          for (int i = 0; i < 200; i++) {
            store.writeOnly(StoreConformance::increment);
          }
        };
    Future<?> one = threads.submit(increments);
    Future<?> other = threads.submit(increments);
    get(one);
    get(other);
    assertEquals(Optional.of(mark(400)), stored(store, line("a", 1, "")));
  }

  @Test
  void aViewAndItsTablesAreInvalidAfterTheirTransaction() {
    AtomicReference<ReadableTable<LineKey, LineRecord>> leaked = new AtomicReference<>();
    AtomicReference<Tables> leakedTables = new AtomicReference<>();
    store.read(view -> {
      leaked.set(view.table(LineRecord.TABLE));
      return true;
    });
    store.writeOnly(leakedTables::set);
    assertThrows(IllegalStateException.class, () -> leaked.get().get(line("a", 1, "")));
    assertThrows(IllegalStateException.class, () -> keys(leaked.get(), line("a", 1, "")));
    Tables tables = leakedTables.get();
    assertThrows(IllegalStateException.class, tables::cluster);
    assertThrows(
        IllegalStateException.class, () -> tables.putCluster(ClusterRecord.genesis(CLUSTER_ID)));
    assertThrows(
        IllegalStateException.class,
        () -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
    assertThrows(
        IllegalStateException.class, () -> tables.table(LineRecord.TABLE).delete(line("a", 1, "")));
  }

  @Test
  void aWriteInsideAWriteFailsAndDoesNotHang() {
    assertThrows(
        IllegalStateException.class,
        () -> store.writeOnly(tables -> store.writeOnly(StoreConformance::increment)));
  }

  @Test
  void aReadInsideAWriteSeesTheStateBeforeTheWrite() {
    store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
    store.writeOnly(tables -> {
      tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(2));
      assertEquals(Optional.of(mark(1)), stored(store, line("a", 1, "")));
    });
  }

  @Test
  void aClosedStoreRejectsCallsAndClosingIsIdempotent() {
    store.close();
    store.close();
    assertThrows(IllegalStateException.class, () -> store.read(view -> true));
    assertThrows(IllegalStateException.class, () -> store.writeOnly(tables -> {}));
  }

  @Test
  void closingWaitsForRunningTransactions() throws Exception {
    store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
    CountDownLatch began = new CountDownLatch(1);
    CountDownLatch goOn = new CountDownLatch(1);
    Future<?> reader =
        threads.submit(() ->
            store.read(view -> {
              began.countDown();
              await(goOn);
              assertEquals(mark(1), view.table(LineRecord.TABLE).get(line("a", 1, "")));
              return true;
            }));
    await(began);
    Future<?> closing = threads.submit(store::close);
    assertThrows(TimeoutException.class, () -> closing.get(200, TimeUnit.MILLISECONDS));
    goOn.countDown();
    get(reader);
    get(closing);
  }

  @Test
  void aTransactionCannotCloseItsOwnStore() {
    assertThrows(
        IllegalStateException.class,
        () ->
            store.read(view -> {
              store.close();
              return true;
            }));
    assertEquals("open", store.read(view -> "open"));
  }

  @Test
  void everyTableKeepsItsOwnRows() {
    store.writeOnly(tables -> ReplicatedState.begin(tables, CLUSTER_ID));
    assertEquals(List.of(1L, 0L), store.read(StoreConformance::rows));
  }

  private static List<Long> rows(View view) {
    return List.of(
        view.table(NamespaceRecord.TABLE).rows(), view.table(IncarnationRecord.TABLE).rows());
  }

  private static void increment(Tables tables) {
    LineKey key = line("a", 1, "");
    LineRecord line = tables.table(LineRecord.TABLE).get(key);
    tables.table(LineRecord.TABLE).put(key, mark(line == null ? 1 : line.highWaterMark() + 1));
  }

  static LineKey line(String tenant, long number, String label) {
    return new LineKey(new TenantId(tenant), number, new PeriodLabel(label));
  }

  static LineRecord mark(long value) {
    return new LineRecord(value, 0, 0, 0, IncarnationNumber.NONE, TimeWindow.EMPTY);
  }

  private static RangeRecord range(long end) {
    return new RangeRecord(end, IncarnationNumber.NONE, 0, RangeRecord.OPEN);
  }

  static Optional<LineRecord> stored(Store store, LineKey key) {
    return store.read(view -> Optional.ofNullable(view.table(LineRecord.TABLE).get(key)));
  }

  static <K extends Comparable<? super K>> List<K> keys(ReadableTable<K, ?> table, K from) {
    List<K> keys = new ArrayList<>();
    table.scan(from, (key, value) -> keys.add(key));
    return keys;
  }

  private static void await(CountDownLatch latch) {
    try {
      assertTrue(latch.await(WAIT_SECONDS_MAX, TimeUnit.SECONDS), "waited too long");
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void get(Future<?> future)
      throws InterruptedException, ExecutionException, TimeoutException {
    future.get(WAIT_SECONDS_MAX, TimeUnit.SECONDS);
  }
}
