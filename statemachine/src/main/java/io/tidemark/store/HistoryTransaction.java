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

  private final HistoryVersion base;
  private final Scope scope;
  private final NavigableMap<byte[], byte[]> changes = new TreeMap<>(Arrays::compareUnsigned);
  private final Map<Integer, TableTotals> changedTotals = new HashMap<>();

  /**
   * What a writer has read. The totals need the value that a write replaces, and rules read that
   * first anyway.
   */
  private final @Nullable Map<ByteBuffer, byte[]> read;

  HistoryTransaction(HistoryVersion base, boolean writable) {
    this.base = base;
    this.scope = new Scope(writable);
    this.read = writable ? new HashMap<>() : null;
  }

  Rows rows(TableId<?, ?> table) {
    return new TableRows(table);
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

  private final class TableRows implements Rows {
    private final TableId<?, ?> table;

    TableRows(TableId<?, ?> table) {
      this.table = table;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
      scope.checkReadable();
      return value(HistoryTables.key(table.tag(), key));
    }

    @Override
    public void put(byte[] key, byte[] value) {
      byte[] tagged = HistoryTables.key(table.tag(), key);
      change(tagged, value, totalsWithout(tagged).plus(tagged, value));
    }

    @Override
    public void delete(byte[] key) {
      byte[] tagged = HistoryTables.key(table.tag(), key);
      change(tagged, RocksDatabase.DELETED, totalsWithout(tagged));
    }

    private TableTotals totalsWithout(byte[] key) {
      scope.checkWritable();
      byte[] replaced = value(key);
      return replaced == null ? totals() : totals().minus(key, replaced);
    }

    private void change(byte[] key, byte[] value, TableTotals totals) {
      changes.put(key, value);
      changedTotals.put(table.tag(), totals);
    }

    private TableTotals totals() {
      return changedTotals.getOrDefault(table.tag(), base.totals().of(table));
    }

    @Override
    public long count() {
      scope.checkReadable();
      return totals().rows();
    }

    @Override
    public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
      scope.checkReadable();
      if (totals().rows() > 0) {
        base.scan(
            HistoryTables.key(table.tag(), from),
            changes,
            true,
            (key, value) -> visitor.test(HistoryTables.withoutTag(key), value));
      }
    }

    @Override
    public void scanAll(BiPredicate<byte[], byte[]> visitor) {
      scan(new byte[0], visitor);
    }
  }
}
