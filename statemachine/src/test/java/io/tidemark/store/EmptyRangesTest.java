package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The writer's scans over tombstones, in two adjacent tables. */
final class EmptyRangesTest {
  private static final int TAG = 20;
  private static final int KEYS = 8 * EmptyRanges.SKIPPED_MAX;

  @TempDir private Path directory = Path.of("");

  /** The numbers from {@link #KEYS} on are in the second table. */
  private final NavigableSet<Integer> expected = new TreeSet<>();

  private RocksDatabase database;
  private History history;

  @BeforeEach
  void open() {
    database = RocksDatabase.open(directory.resolve("history"), RocksDatabase.Mode.CREATE, null);
    database.writeTotals(HistoryTotals.EMPTY);
    history = new History(database);
  }

  @AfterEach
  void close() {
    history.close();
    database.close();
  }

  @Test
  void aQueueBehindAnotherRowIsScannedWithoutItsTombstones() throws RocksDBException {
    write(0, KEYS, true);
    write(10, KEYS / 2, false);
    // The counters belong to the thread, and any database gives access to them.
    try (RocksDB counters = RocksDB.open(directory.resolve("counters").toString())) {
      counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
      assertTrue(tombstonesOfAScan(counters) >= KEYS / 2 - 10);
      for (int first = KEYS / 2; first < KEYS; first += 500) {
        write(first, first + 500, false);
        assertEquals(0, tombstonesOfAScan(counters));
      }
      write(10, 12, true);
      assertEquals(0, tombstonesOfAScan(counters));
    }
  }

  private long tombstonesOfAScan(RocksDB counters) {
    counters.getPerfContext().reset();
    assertScan(0, 20);
    return counters.getPerfContext().getInternalDeleteSkippedCount();
  }

  @Test
  void scansFindExactlyTheRowsWhateverWasRemembered() throws IOException {
    assertScansAfterRandomWrites(1);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {2, 3})
  void scansFindExactlyTheRowsWithMoreSeeds(int seed) throws IOException {
    assertScansAfterRandomWrites(seed);
  }

  private void assertScansAfterRandomWrites(int seed) throws IOException {
    Random random = new Random(seed);
    write(0, 2 * KEYS, true);
    for (int step = 1; step <= 150; step++) {
      boolean frozen = step % 25 == 0;
      if (frozen) {
        history.freeze(step);
        database.checkpoint(directory.resolve("checkpoint-" + step));
      }
      for (int i = 0; i < 3; i++) {
        int from = random.nextInt(2 * KEYS);
        Integer nextRow = expected.ceiling(from);
        from = nextRow != null && random.nextBoolean() ? nextRow : from;
        int count = 1 + random.nextInt(random.nextInt(4) == 0 ? 3_000 : 3);
        write(from, Math.min(2 * KEYS, from + count), random.nextInt(count > 3 ? 4 : 2) == 0);
        assertScan(random.nextInt(2 * KEYS), 1 + random.nextInt(50));
      }
      if (frozen) {
        history.thaw();
      }
      assertScan(0, KEYS);
      assertScan(KEYS, KEYS);
    }
  }

  @Test
  void aRowWithManyVersionsIsFoundOnce() {
    write(0, 3, true);
    try (RocksDatabase.Reader _ = database.new Reader()) {
      for (int i = 0; i < 2 * EmptyRanges.SKIPPED_MAX; i++) {
        write(1, 2, i % 2 == 1);
      }
      assertScan(0, 5);
      assertScan(1, 5);
    }
  }

  private void write(int from, int end, boolean put) {
    NavigableMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
    List<Integer> numbers = IntStream.range(from, end).boxed().toList();
    numbers.forEach(number -> changes.put(key(number), put ? key(number) : RocksDatabase.DELETED));
    numbers.forEach(put ? expected::add : expected::remove);
    history.prepare(changes, HistoryTotals.EMPTY);
    history.commit();
  }

  private void assertScan(int from, int count) {
    List<Integer> found = new ArrayList<>();
    history
        .current()
        .scan(
            key(from),
            new TreeMap<>(Arrays::compareUnsigned),
            true,
            history.emptyRanges(),
            (key, value) -> {
              assertTrue(Arrays.equals(key, value));
              return found.add(ByteBuffer.wrap(key).getInt(1)) && found.size() < count;
            });
    assertEquals(
        expected.subSet(from, (from / KEYS + 1) * KEYS).stream().limit(count).toList(), found);
  }

  private static byte[] key(int number) {
    return ByteBuffer.allocate(5).put((byte) (TAG + number / KEYS)).putInt(number).array();
  }
}
