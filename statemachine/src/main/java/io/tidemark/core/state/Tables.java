package io.tidemark.core.state;

/** The replicated state inside one write transaction; reads see the transaction's own writes. */
public interface Tables extends View {

  /** Returns the index of idempotency records. It is up to date at the start of each entry. */
  default RequestIndex requests() {
    return RequestIndex.of(this);
  }

  /** Replaces the cluster record. */
  void putCluster(ClusterRecord cluster);

  @Override
  <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id);
}
