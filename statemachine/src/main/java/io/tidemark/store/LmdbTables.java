package io.tidemark.store;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.encoding.RecordEncoding;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.lmdbjava.Dbi;
import org.lmdbjava.Txn;

/** The tables inside one transaction of a {@link LmdbStore}. Used by one thread. */
final class LmdbTables implements Tables {

  private final LmdbStore store;
  private final LmdbDatabases databases;
  private final Txn<ByteBuffer> txn;
  private final Scope scope;
  private final ByteBuffer keyBuffer;
  private final LmdbRows meta;

  /** In schema order; each table is opened lazily. */
  private final @Nullable LmdbTable<?, ?>[] tables;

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
    this.tables = new LmdbTable<?, ?>[databases.tables().size()];
  }

  @Override
  public ClusterRecord cluster() {
    byte[] record = meta.get(RecordEncoding.clusterKey());
    if (record == null) {
      throw new BrokenInvariantException("the live store holds no cluster");
    }
    return databases.cluster().decode(record);
  }

  @Override
  public void putCluster(ClusterRecord cluster) {
    byte[] bytes = RecordEncoding.encode(cluster);
    databases.cluster().expect(bytes, cluster);
    meta.put(RecordEncoding.clusterKey(), bytes);
  }

  @Override
  @SuppressWarnings("unchecked") // The schema's encoding for this id has the same type arguments.
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    int index = databases.schema().indexOf(id);
    LmdbTable<?, ?> opened = tables[index];
    if (opened == null) {
      opened = open(databases.tables().get(index));
      tables[index] = opened;
    }
    return (LmdbTable<K, V>) opened;
  }

  private <K extends Comparable<? super K>, V> LmdbTable<K, V> open(
      LmdbDatabases.OfTable<K, V> table) {
    return new LmdbTable<>(rows(table.rows()), table.encoding(), table.records());
  }

  private LmdbRows rows(Dbi<ByteBuffer> database) {
    return new LmdbRows(store, database, txn, scope, keyBuffer);
  }
}
