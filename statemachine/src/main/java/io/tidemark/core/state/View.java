package io.tidemark.core.state;

/** A consistent, read-only view of the replicated state. */
public interface View {

  /** Returns the cluster record. */
  ClusterRecord cluster();

  /**
   * Returns a table.
   *
   * @throws IllegalArgumentException if the store has no such table
   */
  <K extends Comparable<? super K>, V> ReadableTable<K, V> table(TableId<K, V> id);
}
