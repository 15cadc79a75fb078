package io.tidemark.store;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.state.View;
import io.tidemark.encoding.Schema;
import java.util.HashMap;
import java.util.Map;

/**
 * Writable tables over a view, whose changes stay in memory and are discarded with this object.
 * Used by one thread, and only while the view is valid.
 */
public final class ScratchTables implements Tables {

  private final View base;
  private final Map<TableId<?, ?>, Table<?, ?>> tables = new HashMap<>();
  private ClusterRecord cluster;

  public ScratchTables(View base) {
    this.base = base;
    this.cluster = base.cluster();
  }

  @Override
  public ClusterRecord cluster() {
    return cluster;
  }

  @Override
  public void putCluster(ClusterRecord next) {
    cluster = next;
  }

  @Override
  @SuppressWarnings("unchecked") // The table was created for this id.
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    return (Table<K, V>)
        tables.computeIfAbsent(
            id, _ -> new ScratchTable<>(base.table(id), Schema.CURRENT.encodingOf(id)));
  }
}
