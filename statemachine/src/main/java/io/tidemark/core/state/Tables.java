package io.tidemark.core.state;

/** The replicated state inside one write transaction; reads see the transaction's own writes. */
public interface Tables extends View {

  /** Finds what became of requests. Up to date when an entry begins to be applied. */
  default RequestIndex requests() {
    return RequestIndex.of(this);
  }

  /** Replaces the one record of the cluster. */
  void putCluster(ClusterRecord cluster);

  @Override
  <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id);
}
