package io.tidemark.store;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.encoding.RecordEncoding;
import io.tidemark.encoding.Schema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Dbi;
import org.lmdbjava.Txn;

/** The tables inside one transaction of a {@link LmdbStore}. Used by one thread. */
final class LmdbTables implements Tables {

  private static final byte[] HISTORY_GENERATION = "history".getBytes(StandardCharsets.US_ASCII);

  private final LmdbStore store;
  private final LmdbDatabases databases;
  private final Txn<ByteBuffer> txn;
  private final Scope scope;
  private final ByteBuffer keyBuffer;
  private final LmdbRows meta;
  private final Rows cluster;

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
    this.cluster = store.encrypted(meta, Schema.CLUSTER_TAG, scope.isWritable());
    this.tables = new EncodedTable<?, ?>[databases.tables().size()];
  }

  @Override
  public ClusterRecord cluster() {
    byte[] record = cluster.get(RecordEncoding.clusterKey());
    if (record == null) {
      throw new BrokenInvariantException("the live store holds no cluster");
    }
    return databases.cluster().decode(record);
  }

  @Override
  public void putCluster(ClusterRecord cluster) {
    byte[] bytes = RecordEncoding.encode(cluster);
    databases.cluster().expect(bytes, cluster);
    this.cluster.put(RecordEncoding.clusterKey(), bytes);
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
    byte[] stored = meta.get(HISTORY_GENERATION);
    return stored == null ? 0 : ByteBuffer.wrap(stored).getLong();
  }

  void putHistoryGeneration(long generation) {
    meta.put(HISTORY_GENERATION, ByteBuffer.allocate(Long.BYTES).putLong(generation).array());
  }

  private LmdbRows rows(Dbi<ByteBuffer> database) {
    return new LmdbRows(store, database, txn, scope, keyBuffer);
  }
}
