package io.tidemark.core.state;

/** The replicated state as one consistent moment sees it. */
public interface View {

  /** The one record of the cluster. */
  ClusterRecord cluster();

  /**
   * One of the tables.
   *
   * @throws IllegalArgumentException if the store has no such table
   */
  <K extends Comparable<? super K>, V> ReadableTable<K, V> table(TableId<K, V> id);
}
