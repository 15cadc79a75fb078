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
final class HistoryTransaction implements CountedRows.Totals {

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

  CountedRows rows(TableId<?, ?> table) {
    return new CountedRows(
        table, database.encrypted(new StoredRows(table), table.tag(), heads), this, scope);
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

  @Override
  public TableTotals totalsOf(TableId<?, ?> table) {
    return changedTotals.getOrDefault(table.tag(), base.totals().of(table));
  }

  @Override
  public void putTotals(TableId<?, ?> table, TableTotals totals) {
    changedTotals.put(table.tag(), totals);
  }

  @Override
  public StoreFailedException corrupt(String found) {
    return StoreFailedException.corruptHistory(found, null);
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
    public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
      scope.checkReadable();
      if (totalsOf(table).rows() > 0) {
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
