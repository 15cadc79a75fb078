package io.tidemark.store;

import io.tidemark.core.state.TableId;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The history after one commit: RocksDB's rows, and any changes held back from it. Immutable and
 * reference-counted.
 */
final class HistoryVersion {

  private static final int CHUNK_ROWS = 10_000;

  private final long generation;
  private final HistoryTotals totals;
  private final RocksDatabase.Reader stored;
  private final Map<Integer, byte[]> scanStarts;
  private final @Nullable Overlay overlay;
  private final AtomicInteger references = new AtomicInteger(1);

  HistoryVersion(
      long generation,
      HistoryTotals totals,
      RocksDatabase.Reader stored,
      Map<Integer, byte[]> scanStarts,
      @Nullable Overlay overlay) {
    this.generation = generation;
    this.totals = totals;
    this.stored = stored;
    this.scanStarts = scanStarts;
    this.overlay = overlay;
  }

  long generation() {
    return generation;
  }

  HistoryTotals totals() {
    return totals;
  }

  /** Adds a reference, unless the last one is gone. */
  boolean tryAcquire() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) != 0;
  }

  void release() {
    if (references.decrementAndGet() == 0) {
      stored.close();
    }
  }

  byte @Nullable [] get(byte[] key) {
    byte[] changed = overlay == null ? null : overlay.get(key, generation);
    if (changed == null) {
      return stored.get(key);
    }
    return changed.length == 0 ? null : changed;
  }

  /**
   * Visits the rows of one table from a key on, until the visitor returns false.
   *
   * @param pending uncommitted changes, which take precedence
   * @param cached whether the blocks that are read are worth caching
   * @param emptyRanges null unless the caller is the writer
   */
  void scan(
      byte[] from,
      NavigableMap<byte[], byte[]> pending,
      boolean cached,
      @Nullable EmptyRanges emptyRanges,
      BiPredicate<byte[], byte[]> visitor) {
    int tag = from[0];
    byte[] end = HistoryTables.end(tag);
    byte[] start = scanStarts.getOrDefault(tag, from);
    byte[] first = Arrays.compareUnsigned(from, start) < 0 ? start : from;
    try (RowCursor cursor =
        emptyRanges == null
            ? stored.cursor(first, end, cached)
            : emptyRanges.cursor(stored, first, end)) {
      byte[] storedKey = cursor.key();
      byte[] changedKey = firstChange(from, true, pending);
      for (byte[] key = lower(storedKey, changedKey);
          key != null;
          key = lower(storedKey, changedKey)) {
        boolean changed = Arrays.equals(key, changedKey);
        byte[] value = changed ? changedValue(key, pending) : cursor.value();
        if (value.length > 0 && !visitor.test(key, value)) {
          return;
        }
        if (Arrays.equals(key, storedKey)) {
          storedKey = cursor.next();
        }
        if (changed) {
          changedKey = firstChange(key, false, pending);
        }
      }
    }
  }

  /**
   * Visits all rows of a table, and then compares them with its totals.
   *
   * @param cipher null unless the rows are encrypted
   * @param visitor receives the rows in the order in which they are stored
   * @param proceed is called between chunks of rows, and returns false to give up
   * @return whether the scan was completed
   * @throws StoreFailedException if the rows don't match
   */
  boolean scanAndVerify(
      TableId<?, ?> table,
      @Nullable RowCipher cipher,
      Consumer<Row> visitor,
      BooleanSupplier proceed) {
    NavigableMap<byte[], byte[]> nothingPending = new TreeMap<>(Arrays::compareUnsigned);
    TableTotals[] found = {TableTotals.EMPTY};
    Deque<byte[]> chunks = new ArrayDeque<>(List.of(HistoryTables.start(table.tag())));
    // A new cursor for each chunk, because a cursor keeps files that compactions have replaced.
    while (!chunks.isEmpty()) {
      if (!proceed.getAsBoolean()) {
        return false;
      }
      long chunkEnd = found[0].rows() + CHUNK_ROWS;
      scan(
          chunks.remove(),
          nothingPending,
          false,
          null,
          (key, value) -> {
            if (found[0].rows() == chunkEnd) {
              chunks.add(key);
              return false;
            }
            byte[] storedKey = HistoryTables.withoutTag(key);
            Row row = cipher == null ? new Row(storedKey, value) : cipher.decrypt(storedKey, value);
            found[0] = found[0].plus(HistoryTables.key(table.tag(), row.key()), row.record());
            visitor.accept(row);
            return true;
          });
    }
    if (!found[0].equals(totals.of(table))) {
      throw StoreFailedException.corruptHistory(found[0].describe(table, totals.of(table)), null);
    }
    return true;
  }

  /** Returns the first changed key from {@code from} on in the same table, or null. */
  private byte @Nullable [] firstChange(
      byte[] from, boolean inclusive, NavigableMap<byte[], byte[]> pending) {
    byte[] first =
        lower(
            inclusive ? pending.ceilingKey(from) : pending.higherKey(from),
            overlay == null ? null : overlay.firstKey(from, inclusive, generation));
    return first != null && first[0] == from[0] ? first : null;
  }

  private byte[] changedValue(byte[] key, NavigableMap<byte[], byte[]> pending) {
    byte[] value = pending.get(key);
    return value != null ? value : Objects.requireNonNullElse(get(key), RocksDatabase.DELETED);
  }

  /** Returns the lower key, where null is the end. */
  private static byte @Nullable [] lower(byte @Nullable [] one, byte @Nullable [] other) {
    return one == null || (other != null && Arrays.compareUnsigned(other, one) < 0) ? other : one;
  }
}
