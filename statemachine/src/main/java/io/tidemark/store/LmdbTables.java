package io.tidemark.store;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Dbi;
import org.lmdbjava.Txn;

/** The tables inside one transaction of a {@link LmdbStore}. Used by one thread. */
final class LmdbTables implements Tables {

  private static final byte[] HEADER_VERSION = "version".getBytes(StandardCharsets.US_ASCII);

  private final LmdbStore store;
  private final LmdbDatabases databases;
  private final Txn<ByteBuffer> txn;
  private final Scope scope;
  private final ByteBuffer keyBuffer;
  private final LmdbRows meta;
  private StoreHeader header = StoreHeader.EMPTY;

  /** In schema order; each table is opened lazily. */
  private final @Nullable EncodedTable<?, ?>[] tables;

  LmdbTables(
      LmdbStore store,
      LmdbDatabases databases,
      Txn<ByteBuffer> txn,
      Scope scope,
      ByteBuffer keyBuffer) {
    this.store = store;
    this.databases = databases;
    this.txn = txn;
    this.scope = scope;
    this.keyBuffer = keyBuffer;
    this.meta = rows(databases.meta());
    this.tables = new EncodedTable<?, ?>[databases.tables().size()];
  }

  @Override
  public ClusterRecord cluster() {
    scope.checkReadable();
    ClusterRecord cluster = header.cluster();
    if (cluster == null) {
      throw new BrokenInvariantException("the live store holds no cluster");
    }
    return cluster;
  }

  @Override
  public void putCluster(ClusterRecord cluster) {
    scope.checkWritable();
    header = new StoreHeader(header.version(), cluster, header.historyGeneration());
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
  Rows rows(TableId<?, ?> id) {
    return store.encrypted(
        rows(databases.tables().get(databases.schema().indexOf(id)).rows()),
        id.tag(),
        scope.isWritable());
  }

  /** Returns the generation of the history that belongs to these tables; see {@link History}. */
  long historyGeneration() {
    return header.historyGeneration();
  }

  void putHistoryGeneration(long generation) {
    header = new StoreHeader(header.version(), header.cluster(), generation);
  }

  /** Returns the version of the header that belongs to this transaction's rows. */
  long headerVersion() {
    byte[] stored = meta.get(HEADER_VERSION);
    return stored == null ? StoreHeader.EMPTY.version() : ByteBuffer.wrap(stored).getLong();
  }

  /** Sets the header of that version. Must be called before the tables are used. */
  void begin(StoreHeader committed) {
    header = committed;
  }

  /** Ends a write, and returns the header that readers see once it is committed. */
  StoreHeader finish() {
    long version = header.version() + 1;
    meta.put(HEADER_VERSION, ByteBuffer.allocate(Long.BYTES).putLong(version).array());
    return new StoreHeader(version, header.cluster(), header.historyGeneration());
  }

  private LmdbRows rows(Dbi<ByteBuffer> database) {
    return new LmdbRows(store, database, txn, scope, keyBuffer);
  }
}
