package io.tidemark.core.state;

/** The replicated state inside one write transaction; reads see the transaction's own writes. */
public interface Tables extends View {

  /** Replaces the cluster record. */
  void putCluster(ClusterRecord cluster);

  @Override
  <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id);
}
