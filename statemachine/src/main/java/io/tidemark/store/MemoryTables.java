package io.tidemark.store;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.encoding.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** The tables inside one transaction of a {@link MemoryStore}. Used by one thread. */
final class MemoryTables implements Tables {

  private final Scope scope;
  private final Schema schema;
  private @Nullable ClusterRecord cluster;

  /** In the schema's order. */
  private final List<MemoryTable<?, ?>> tables = new ArrayList<>();

  MemoryTables(Schema schema, MemoryVersion committed, boolean writable) {
    this.scope = new Scope(writable);
    this.schema = schema;
    this.cluster = committed.cluster();
    committed.tables().forEach(rows -> tables.add(tableOf(rows)));
  }

  void end() {
    scope.end();
  }

  /** Returns the version that results from committing this transaction. */
  MemoryVersion version() {
    List<NavigableMap<?, ?>> rows = new ArrayList<>();
    tables.forEach(table -> rows.add(table.rowsByKey()));
    return new MemoryVersion(cluster, rows);
  }

  @Override
  public ClusterRecord cluster() {
    scope.checkReadable();
    ClusterRecord stored = cluster;
    if (stored == null) {
      throw new BrokenInvariantException("the store in memory holds no cluster");
    }
    return stored;
  }

  @Override
  public void putCluster(ClusterRecord record) {
    scope.checkWritable();
    cluster = record;
  }

  @Override
  @SuppressWarnings("unchecked") // The table at this index is only ever written through this id.
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    return (MemoryTable<K, V>) tables.get(schema.indexOf(id));
  }

  @SuppressWarnings("unchecked") // As above: the id restores the real type arguments.
  private MemoryTable<?, ?> tableOf(NavigableMap<?, ?> rows) {
    return new MemoryTable<>(scope, (NavigableMap<String, Object>) rows);
  }
}
