package io.tidemark.core.state;

import java.util.function.Function;

/**
 * The tables as consecutive log entries read and change them in one transaction. The rows that they
 * share, such as a mark and the cluster record, are decoded once and encoded once. The result is
 * that of separate transactions, because every record decodes to what was encoded.
 */
public final class BatchTables implements Tables {

  private final EntryTables cached;
  private ClusterRecord cluster;

  private BatchTables(Tables stored) {
    this.cached = new EntryTables(stored);
    this.cluster = stored.cluster();
  }

  /** Runs a change on a write-back cache of the tables, and then stores what it changed. */
  public static <R> R change(Tables stored, Function<Tables, R> change) {
    BatchTables batch = new BatchTables(stored);
    R result = change.apply(batch);
    batch.cached.storeRows(batch.cluster);
    return result;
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
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    return cached.table(id);
  }
}
