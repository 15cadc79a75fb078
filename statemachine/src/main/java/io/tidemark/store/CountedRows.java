package io.tidemark.store;

import io.tidemark.core.state.TableId;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a table's totals, and compares every scan of the whole table with them. They are over
 * plaintext, so they are equal with any key or none.
 */
final class CountedRows implements Rows.Counted {

  /** Port: the totals within one transaction. */
  interface Totals {
    TableTotals totalsOf(TableId<?, ?> table);

    void putTotals(TableId<?, ?> table, TableTotals totals);

    /** Returns the exception for rows that differ from their totals. */
    StoreFailedException corrupt(String found);
  }

  private final TableId<?, ?> table;
  private final Rows rows;
  private final Totals totals;
  private final Scope scope;

  CountedRows(TableId<?, ?> table, Rows rows, Totals totals, Scope scope) {
    this.table = table;
    this.rows = rows;
    this.totals = totals;
    this.scope = scope;
  }

  @Override
  public byte @Nullable [] get(byte[] key) {
    return rows.get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    TableTotals changed = totalsWithout(key).plus(HistoryTables.key(table.tag(), key), value);
    rows.put(key, value);
    totals.putTotals(table, changed);
  }

  @Override
  public void delete(byte[] key) {
    TableTotals changed = totalsWithout(key);
    rows.delete(key);
    totals.putTotals(table, changed);
  }

  private TableTotals totalsWithout(byte[] key) {
    scope.checkWritable();
    byte[] replaced = rows.get(key);
    return replaced == null
        ? totals.totalsOf(table)
        : totals.totalsOf(table).minus(HistoryTables.key(table.tag(), key), replaced);
  }

  @Override
  public long count() {
    scope.checkReadable();
    return totals.totalsOf(table).rows();
  }

  @Override
  public void scan(byte[] from, BiPredicate<byte[], byte[]> visitor) {
    rows.scan(from, visitor);
  }

  @Override
  public void scanAll(BiPredicate<byte[], byte[]> visitor) {
    TableTotals[] found = {TableTotals.EMPTY};
    boolean[] whole = {true};
    rows.scanAll((key, value) -> {
      found[0] = found[0].plus(HistoryTables.key(table.tag(), key), value);
      whole[0] = visitor.test(key, value);
      return whole[0];
    });
    if (whole[0] && !found[0].equals(totals.totalsOf(table))) {
      throw totals.corrupt(found[0].describe(table, totals.totalsOf(table)));
    }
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
