package io.tidemark.store;

import io.tidemark.core.state.TableId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The history inside one transaction. Changes stay in memory until the commit. Used by one thread.
 */
final class HistoryTransaction {

  private final RocksDatabase database;
  private final HistoryVersion base;
  private final Scope scope;
  private final @Nullable SortedHeads heads;
  private final @Nullable EmptyRanges emptyRanges;
  private final NavigableMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
  private final Map<Integer, TableTotals> changedTotals = new HashMap<>();

  /**
   * What a writer has read. The totals need the value that a write replaces, and rules read that
   * first anyway.
   */
  private final @Nullable Map<ByteBuffer, byte[]> read;

  /**
   * @param heads the writer's cache; null for a read transaction
   * @param emptyRanges likewise
   */
  HistoryTransaction(
      RocksDatabase database,
      HistoryVersion base,
      @Nullable SortedHeads heads,
      @Nullable EmptyRanges emptyRanges) {
    boolean writable = heads != null;
    this.heads = heads;
    this.emptyRanges = emptyRanges;
    this.database = database;
    this.base = base;
    this.scope = new Scope(writable);
    this.read = writable ? new HashMap<>() : null;
  }

  Rows rows(TableId<?, ?> table) {
    return new CountedRows(table, database.encrypted(new StoredRows(table), table.tag(), heads));
  }

  Map<byte[], byte[]> changes() {
    return changes;
  }

  /** Returns the totals including this transaction's changes. */
  HistoryTotals totalsAt(long index) {
    Map<Integer, TableTotals> tables = new HashMap<>(base.totals().tables());
    tables.putAll(changedTotals);
    tables.values().removeIf(TableTotals.EMPTY::equals);
    return new HistoryTotals(index, tables);
  }

  void end() {
    scope.end();
  }

  private byte @Nullable [] value(byte[] key) {
    if (read == null) {
      return base.get(key);
    }
    byte[] value = changes.get(key);
    if (value == null) {
      value =
          read.computeIfAbsent(
              ByteBuffer.wrap(key),
              _ -> Objects.requireNonNullElse(base.get(key), RocksDatabase.DELETED));
    }
    return value.length == 0 ? null : value;
  }

  private TableTotals totalsOf(TableId<?, ?> table) {
    return changedTotals.getOrDefault(table.tag(), base.totals().of(table));
  }

  /** Maintains the totals. They are over plaintext, so they are equal with any key or none. */
  private final class CountedRows implements Rows {
    private final TableId<?, ?> table;
    private final Rows rows;

    CountedRows(TableId<?, ?> table, Rows rows) {
      this.table = table;
      this.rows = rows;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
      return rows.get(key);
    }

    @Override
    public void put(byte[] key, byte[] value) {
      TableTotals totals = totalsWithout(key).plus(HistoryTables.key(table.tag(), key), value);
      rows.put(key, value);
      changedTotals.put(table.tag(), totals);
    }

    @Override
    public void delete(byte[] key) {
      TableTotals totals = totalsWithout(key);
      rows.delete(key);
      changedTotals.put(table.tag(), totals);
    }

    private TableTotals totalsWithout(byte[] key) {
      scope.checkWritable();
      byte[] replaced = rows.get(key);
      return replaced == null
          ? totalsOf(table)
          : totalsOf(table).minus(HistoryTables.key(table.tag(), key), replaced);
    }

    @Override
    public long count() {
      return rows.count();
    }

    @Override
    public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
      rows.scan(from, visitor);
    }

    @Override
    public void scanAll(BiPredicate<byte[], byte[]> visitor) {
      rows.scanAll(visitor);
    }

    @Override
    public void scanUnordered(
        byte[] first, byte @Nullable [] from, BiPredicate<byte[], byte[]> visitor) {
      rows.scanUnordered(first, from, visitor);
    }

    @Override
    public String scanOrder() {
      return rows.scanOrder();
    }
  }

  /** A table's rows as RocksDB stores them, with this transaction's changes. */
  private final class StoredRows implements Rows {
    private final TableId<?, ?> table;

    StoredRows(TableId<?, ?> table) {
      this.table = table;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
      scope.checkReadable();
      return value(HistoryTables.key(table.tag(), key));
    }

    @Override
    public void put(byte[] key, byte[] value) {
      changes.put(HistoryTables.key(table.tag(), key), value);
    }

    @Override
    public void delete(byte[] key) {
      put(key, RocksDatabase.DELETED);
    }

    @Override
    public long count() {
      scope.checkReadable();
      return totalsOf(table).rows();
    }

    @Override
    public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
      if (count() > 0) {
        base.scan(
            HistoryTables.key(table.tag(), from),
            changes,
            true,
            emptyRanges,
            (key, value) -> visitor.test(HistoryTables.withoutTag(key), value));
      }
    }

    @Override
    public void scanAll(BiPredicate<byte[], byte[]> visitor) {
      scan(new byte[0], visitor);
    }
  }
}
