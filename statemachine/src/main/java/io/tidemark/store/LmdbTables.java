package io.tidemark.store;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Dbi;

/** The tables inside one transaction of a {@link LmdbStore}. Used by one thread. */
final class LmdbTables implements Tables, CountedRows.Totals {

  private static final byte[] HEADER_VERSION = "version".getBytes(StandardCharsets.US_ASCII);

  /** No table has this tag. */
  private static final int META_TAG = 0;

  private final LmdbRows.Transaction transaction;
  private final LmdbStore store;
  private final LmdbDatabases databases;
  private final Scope scope;
  private final LmdbRows meta;

  // The fields of the header.
  private @Nullable ClusterRecord cluster;
  private long historyGeneration;
  private List<TableTotals> totals = List.of();
  private long changesSeen = RowChecksums.UNKNOWN;

  /** In schema order; each table is opened lazily. */
  private final @Nullable EncodedTable<?, ?>[] tables;

  LmdbTables(LmdbRows.Transaction transaction, LmdbDatabases databases) {
    this.transaction = transaction;
    this.store = transaction.store();
    this.databases = databases;
    this.scope = transaction.scope();
    this.meta = new LmdbRows(transaction, databases.meta(), META_TAG, RowChecksums.UNKNOWN);
    this.tables = new EncodedTable<?, ?>[databases.tables().size()];
  }

  @Override
  public ClusterRecord cluster() {
    scope.checkReadable();
    if (cluster == null) {
      throw new BrokenInvariantException("the live store holds no cluster");
    }
    return cluster;
  }

  @Override
  public void putCluster(ClusterRecord cluster) {
    scope.checkWritable();
    this.cluster = cluster;
  }

  @Override
  @SuppressWarnings("unchecked") // The schema's encoding for this id has the same type arguments.
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    int index = databases.schema().indexOf(id);
    EncodedTable<?, ?> opened = tables[index];
    if (opened == null) {
      opened = open(databases.tables().get(index));
      tables[index] = opened;
    }
    return (EncodedTable<K, V>) opened;
  }

  private <K extends Comparable<? super K>, V> EncodedTable<K, V> open(
      LmdbDatabases.OfTable<K, V> table) {
    return new EncodedTable<>(rows(table.encoding().id()), table.encoding(), table.records());
  }

  /** Returns a table's encoded rows. */
  CountedRows rows(TableId<?, ?> id) {
    Dbi<ByteBuffer> database = databases.tables().get(databases.schema().indexOf(id)).rows();
    Rows stored = new LmdbRows(transaction, database, id.tag(), changesSeen);
    return new CountedRows(id, store.encrypted(stored, id.tag(), scope.isWritable()), this, scope);
  }

  @Override
  public TableTotals totalsOf(TableId<?, ?> table) {
    return totals.get(databases.schema().indexOf(table));
  }

  @Override
  public void putTotals(TableId<?, ?> table, TableTotals changed) {
    totals.set(databases.schema().indexOf(table), changed);
  }

  @Override
  public StoreFailedException corrupt(String found) {
    return store.corrupt("rows other than it was written: " + found);
  }

  /** Returns the generation of the history that belongs to these tables; see {@link History}. */
  long historyGeneration() {
    return historyGeneration;
  }

  void putHistoryGeneration(long generation) {
    historyGeneration = generation;
  }

  /**
   * Returns the version of the header that belongs to this transaction's rows. For the writer, it
   * is verified like any row.
   */
  long headerVersion() {
    byte[] stored = meta.get(HEADER_VERSION);
    return stored == null ? StoreHeader.FIRST_VERSION : ByteBuffer.wrap(stored).getLong();
  }

  /** Sets the header of that version. Must be called before the tables are used. */
  void begin(StoreHeader committed) {
    cluster = committed.cluster();
    historyGeneration = committed.historyGeneration();
    totals = scope.isWritable() ? new ArrayList<>(committed.totals()) : committed.totals();
    changesSeen = committed.changes();
  }

  /** Ends a write, and returns the header that readers see once it is committed. */
  StoreHeader finish() {
    long next = headerVersion() + 1;
    meta.put(HEADER_VERSION, ByteBuffer.allocate(Long.BYTES).putLong(next).array());
    return new StoreHeader(next, cluster, historyGeneration, totals, store.checksums().changes());
  }
}
