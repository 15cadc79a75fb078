package io.tidemark.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.state.Store;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class LmdbStoreTest extends StoreConformance {

  private static final long MAP_BYTES = 16 << 20;
  private static final long SMALL_MAP_BYTES = 256 << 10;

  @TempDir private Path directory = Path.of("");

  @Override
  Store open() {
    return LmdbStore.openEmpty(directory.resolve("live"), MAP_BYTES, Schema.CURRENT);
  }

  @Test
  void aStoreStartsEmptyWhateverIsInItsDirectory() throws IOException {
    Path left = directory.resolve("left");
    try (LmdbStore store = LmdbStore.openEmpty(left, MAP_BYTES, Schema.CURRENT)) {
      store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
    }
    try (LmdbStore store = LmdbStore.openEmpty(left, MAP_BYTES, Schema.CURRENT)) {
      assertEquals(Optional.empty(), stored(store, line("a", 1, "")));
    }
    Files.write(left.resolve("data.mdb"), new byte[10_000]);
    Files.write(left.resolve("lock.mdb"), new byte[] {1, 2, 3});
    try (LmdbStore store = LmdbStore.openEmpty(left, MAP_BYTES, Schema.CURRENT)) {
      assertEquals(Optional.empty(), stored(store, line("a", 1, "")));
    }
  }

  /** Every read writes to it, which would block on a frozen file system. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void theLockFileIsInMemoryAndHasNoName() throws IOException {
    Path home = directory.resolve("locked");
    try (LmdbStore store = LmdbStore.openEmpty(home, MAP_BYTES, Schema.CURRENT)) {
      assertEquals(Optional.empty(), stored(store, line("a", 1, "")));
      assertFalse(Files.exists(home.resolve("lock.mdb"), LinkOption.NOFOLLOW_LINKS));
      assertTrue(
          Files.readAllLines(Path.of("/proc/self/maps")).stream()
              .anyMatch(line -> line.contains("/dev/shm/tidemark-") && line.endsWith("(deleted)")));
    }
  }

  @Test
  void withoutSharedMemoryTheLockFileIsLeftToLmdb() {
    Path lockFile = directory.resolve("plain.mdb");
    try (var _ = new MemoryLockFile(lockFile, directory.resolve("absent"))) {
      assertFalse(Files.exists(lockFile, LinkOption.NOFOLLOW_LINKS));
    }
  }

  /** Every killed process would leave another copy there. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void theNativeLibraryIsNotUnpackedInTheTempDirectory() throws IOException {
    open().close();
    List<Path> unpacked;
    try (Stream<String> mapped = Files.lines(Path.of("/proc/self/maps"))) {
      unpacked =
          mapped
              .filter(line -> line.contains("lmdbjava-native-library"))
              .map(line -> Path.of(line.substring(line.indexOf('/'))).getParent())
              .distinct()
              .toList();
    }
    assertEquals(1, unpacked.size(), unpacked::toString);
    assertNotEquals(Path.of(System.getProperty("java.io.tmpdir")), unpacked.getFirst());
  }

  @Test
  void theErrorForAnUnusableDirectoryNamesIt() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    StoreFailedException failed =
        assertThrows(
            StoreFailedException.class,
            () -> LmdbStore.openEmpty(file.resolve("live"), MAP_BYTES, Schema.CURRENT));
    assertTrue(failed.toString().contains(file.toString()), failed.toString());
  }

  @Test
  void aMapThatExceedsTheAddressSpaceIsReplacedByASmallerOne() {
    try (LmdbStore store =
        LmdbStore.openEmpty(directory.resolve("huge"), 1L << 60, Schema.CURRENT)) {
      assertEquals(64L << 30, store.mapBytes());
      store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
      assertEquals(
          List.of(line("a", 1, "")),
          store.read(view -> keys(view.table(LineRecord.TABLE), line("0", 1, ""))));
    }
  }

  @Test
  void aFullMapFailsTheWholeTransactionAndLeavesTheStoreReadable() {
    try (LmdbStore store =
        LmdbStore.openEmpty(directory.resolve("small"), SMALL_MAP_BYTES, Schema.CURRENT)) {
      store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(1)));
      StoreFailedException full =
          assertThrows(StoreFailedException.class, () -> store.writeOnly(LmdbStoreTest::fill));
      assertTrue(full.toString().contains("is full: its map has 262144 bytes"), full.toString());
      assertEquals(
          List.of(line("a", 1, "")),
          store.read(view -> keys(view.table(LineRecord.TABLE), line("0", 1, ""))));
    }
  }

  @Test
  void theTransactionFunctionCannotSwallowAMapFullError() {
    try (LmdbStore store =
        LmdbStore.openEmpty(directory.resolve("small"), SMALL_MAP_BYTES, Schema.CURRENT)) {
      assertThrows(
          StoreFailedException.class,
          () ->
              store.writeOnly(
                  tables -> assertThrows(StoreFailedException.class, () -> fill(tables))));
      assertEquals(
          List.of(), store.read(view -> keys(view.table(LineRecord.TABLE), line("0", 1, ""))));
    }
  }

  @Test
  void aFlippedBitOnDiskIsDetectedWhenTheRowIsRead() throws IOException {
    Path home = directory.resolve("flipped");
    try (LmdbStore store = LmdbStore.openEmpty(home, MAP_BYTES, Schema.CURRENT)) {
      store.writeOnly(
          tables -> tables.table(LineRecord.TABLE).put(line("a", 1, ""), mark(987_654_321)));
      byte[] record = TableEncoding.LINES.encode(mark(987_654_321));
      // LMDB reads through the page cache, so it sees a change to the file immediately.
      try (FileChannel file =
          FileChannel.open(
              home.resolve("data.mdb"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
        long at = offsets(file, record).getFirst();
        for (int bit = 0; bit < (record.length + Integer.BYTES) * 8; bit++) {
          flip(file, at + bit / 8, bit % 8);
          assertThrows(StoreFailedException.class, () -> stored(store, line("a", 1, "")));
          assertThrows(
              StoreFailedException.class,
              () -> store.read(view -> keys(view.table(LineRecord.TABLE), line("0", 1, ""))));
          flip(file, at + bit / 8, bit % 8);
        }
      }
      assertEquals(Optional.of(mark(987_654_321)), stored(store, line("a", 1, "")));
    }
  }

  /** Its checksum is right, but a line that went back would repeat its numbers. */
  @Test
  void anOutdatedRowFailsEveryRead() throws IOException {
    Path file = directory.resolve("outdated/data.mdb");
    LineKey line = line("a", 1, "");
    try (LmdbStore store = LmdbStore.openEmpty(file.getParent(), MAP_BYTES, Schema.CURRENT);
        FileChannel channel =
            FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      List<Long> places = new ArrayList<>();
      for (long value : new long[] {987_654_321, 987_654_322}) {
        store.writeOnly(tables -> tables.table(LineRecord.TABLE).put(line, mark(value)));
        places.add(offsets(channel, TableEncoding.LINES.encode(mark(value))).getFirst());
      }
      int length = TableEncoding.LINES.encode(mark(987_654_321)).length + Integer.BYTES;
      byte[] old = new LmdbPages(file).bytes(places.getFirst().intValue(), length);
      channel.write(ByteBuffer.wrap(old), places.getLast());

      assertThrows(StoreFailedException.class, () -> stored(store, line));
      assertThrows(StoreFailedException.class, () -> store.read(view -> firstFrom(view, line)));
      assertThrows(StoreFailedException.class, () -> rowsAddedBy(store, table -> table.get(line)));
      assertThrows(
          StoreFailedException.class, () -> rowsAddedBy(store, table -> table.put(line, mark(1))));

      // A snapshot can fall so far behind the writer that only the table's totals are left.
      assertThrows(
          StoreFailedException.class,
          () ->
              store.read(view -> {
                CompletableFuture.runAsync(() -> changeOtherRows(store)).join();
                assertEquals(mark(987_654_321), view.table(LineRecord.TABLE).get(line));
                view.table(LineRecord.TABLE).scanAll((_, _) -> true);
                return true;
              }));
    }
  }

  private static void changeOtherRows(LmdbStore store) {
    store.writeTables(tables -> {
      for (int i = 0; i <= RowChecksums.RECENT_MAX; i++) {
        tables.rows(RangeRecord.TABLE).put(new byte[] {1}, new byte[] {(byte) i});
      }
      return true;
    });
  }

  /** A line that seems absent would start again, and repeat its numbers. */
  @Test
  void aFlippedBitInAKeyNeverHidesARow() throws IOException {
    Path home = directory.resolve("hidden");
    List<LineKey> lines = IntStream.rangeClosed(1, 128).mapToObj(i -> line("a", i, "")).toList();
    try (LmdbStore store = LmdbStore.openEmpty(home, MAP_BYTES, Schema.CURRENT);
        FileChannel file =
            FileChannel.open(
                home.resolve("data.mdb"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      store.writeOnly(
          tables -> lines.forEach(key -> tables.table(LineRecord.TABLE).put(key, mark(7))));
      int branchKeys = 0;
      for (int i = 0; i < lines.size(); i++) {
        byte[] key = TableEncoding.LINES.encodeKey(lines.get(i));
        List<Long> offsets = offsets(file, key);
        // The first key of a leaf is also in the branch above it, without a checksum.
        branchKeys += offsets.size() - 1;
        if (offsets.size() == 1 && i % 16 != 0 && i != lines.size() - 1) {
          continue;
        }
        List<LineKey> nearby = lines.subList(Math.max(0, i - 2), Math.min(lines.size(), i + 3));
        for (long at : offsets) {
          for (int bit = 0; bit < key.length * 8; bit++) {
            flip(file, at + bit / 8, bit % 8);
            nearby.forEach(line -> assertFoundOrFailed(store, line));
            flip(file, at + bit / 8, bit % 8);
          }
        }
      }
      assertTrue(branchKeys > 0, "the table fits on one page");
    }
  }

  private static void assertFoundOrFailed(LmdbStore store, LineKey line) {
    assertEqualsOrFailed(Optional.of(mark(7)), () -> stored(store, line));
    assertEqualsOrFailed(List.of(line), () -> store.read(view -> firstFrom(view, line)));
    assertEqualsOrFailed(0L, () -> rowsAddedBy(store, table -> table.put(line, mark(8))));
    assertEqualsOrFailed(-1L, () -> rowsAddedBy(store, table -> table.delete(line)));
  }

  /** Rolls the change back, so that the pages stay where they are in the file. */
  private static long rowsAddedBy(LmdbStore store, Consumer<Table<LineKey, LineRecord>> change) {
    AtomicLong added = new AtomicLong();
    try {
      store.writeOnly(tables -> {
        Table<LineKey, LineRecord> table = tables.table(LineRecord.TABLE);
        long before = table.rows();
        change.accept(table);
        added.set(table.rows() - before);
        throw new CancellationException();
      });
    } catch (CancellationException expected) {
      // The transaction is rolled back.
    }
    return added.get();
  }

  private static List<LineKey> firstFrom(View view, LineKey from) {
    List<LineKey> visited = new ArrayList<>();
    view.table(LineRecord.TABLE).scanKeys(from, key -> !visited.add(key));
    return visited;
  }

  private static void assertEqualsOrFailed(Object expected, Supplier<?> read) {
    try {
      assertEquals(expected, read.get());
    } catch (StoreFailedException e) {
      assertTrue(e.toString().contains("other than it was written"), e::toString);
    }
  }

  private static List<Long> offsets(FileChannel file, byte[] wanted) throws IOException {
    ByteBuffer content = ByteBuffer.allocate((int) file.size());
    file.read(content, 0);
    return IntStream.rangeClosed(0, content.capacity() - wanted.length)
        .filter(
            at -> Arrays.equals(content.array(), at, at + wanted.length, wanted, 0, wanted.length))
        .mapToObj(Long::valueOf)
        .toList();
  }

  private static void flip(FileChannel file, long at, int bit) throws IOException {
    ByteBuffer one = ByteBuffer.allocate(1);
    file.read(one, at);
    one.put(0, (byte) (one.get(0) ^ 1 << bit)).rewind();
    file.write(one, at);
  }

  @Test
  void mapUsageIsReported() {
    try (LmdbStore store =
        LmdbStore.openEmpty(directory.resolve("measured"), MAP_BYTES, Schema.CURRENT)) {
      long before = store.mapUsedBytes();
      store.writeOnly(tables -> {
        for (int i = 1; i <= 5_000; i++) {
          tables.table(LineRecord.TABLE).put(line("a", i, ""), mark(i));
        }
      });
      long after = store.mapUsedBytes();
      assertTrue(before > 0 && after > before + 5_000 * 20 && after <= MAP_BYTES, after + " bytes");
    }
  }

  @Test
  void mapUsageDoesNotCallLmdbAfterTheClose() {
    LmdbStore store = LmdbStore.openEmpty(directory.resolve("closed"), MAP_BYTES, Schema.CURRENT);
    store.close();
    assertThrows(IllegalStateException.class, store::mapUsedBytes);
  }

  @Test
  void moreReadersThanTheLimitTakeTurns() throws Exception {
    try (LmdbStore store =
            LmdbStore.openEmpty(directory.resolve("readers"), MAP_BYTES, Schema.CURRENT);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CountDownLatch inside = new CountDownLatch(LmdbStore.READERS_MAX);
      List<Future<Boolean>> readers = new ArrayList<>();
      for (int i = 0; i < LmdbStore.READERS_MAX * 2; i++) {
        readers.add(
            threads.submit(() ->
                store.read(view -> {
                  inside.countDown();
                  return awaitAll(inside);
                })));
      }
      for (Future<Boolean> reader : readers) {
        assertTrue(reader.get(20, TimeUnit.SECONDS));
      }
    }
  }

  @Test
  void aVirtualThreadMayReadButNotWrite() throws Exception {
    try (LmdbStore store =
            LmdbStore.openEmpty(directory.resolve("virtual"), MAP_BYTES, Schema.CURRENT);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<IllegalStateException> refused =
          threads.submit(
              () -> assertThrows(IllegalStateException.class, () -> store.writeOnly(tables -> {})));
      assertTrue(refused.get(20, TimeUnit.SECONDS).toString().contains("virtual thread"));
      Future<String> read = threads.submit(() -> store.read(view -> "read"));
      assertEquals("read", read.get(20, TimeUnit.SECONDS));
    }
  }

  private static void fill(Tables tables) {
    for (int i = 1; i <= 100_000; i++) {
      tables.table(LineRecord.TABLE).put(line("a", i, ""), mark(i));
    }
  }

  private static boolean awaitAll(CountDownLatch latch) {
    try {
      return latch.await(20, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
