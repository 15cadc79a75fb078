package io.tidemark.core.state;

import org.jspecify.annotations.Nullable;

/**
 * The tables as one log entry reads and changes them. The commands of an entry mostly touch the
 * same few rows, so each row is read once and written once. Used by one thread, for one entry or
 * one {@link BatchTables}.
 */
final class EntryTables implements Tables {

  private final Tables stored;
  private @Nullable EntryIdempotencyRecords idempotencyRecords;

  /** Indexed by tag, and created on first use. */
  private final @Nullable EntryTable<?, ?>[] tables = new EntryTable<?, ?>[TableId.TAG_MAX + 1];

  EntryTables(Tables stored) {
    this.stored = stored;
  }

  /** Returns the cluster record as it was before the entry. */
  @Override
  public ClusterRecord cluster() {
    return stored.cluster();
  }

  @Override
  @SuppressWarnings("unchecked") // The table was created for this id.
  public <K extends Comparable<? super K>, V> EntryTable<K, V> table(TableId<K, V> id) {
    EntryTable<?, ?> known = tables[id.tag()];
    if (known == null) {
      known = new EntryTable<>(stored.table(id));
      tables[id.tag()] = known;
    }
    return (EntryTable<K, V>) known;
  }

  @Override
  public void putCluster(ClusterRecord cluster) {
    stored.putCluster(cluster);
  }

  /** Returns the idempotency records. */
  EntryIdempotencyRecords idempotencyRecords() {
    EntryIdempotencyRecords known = idempotencyRecords;
    if (known == null) {
      known = new EntryIdempotencyRecords(this);
      idempotencyRecords = known;
    }
    return known;
  }

  /**
   * Finishes the entry and stores its changes.
   *
   * @param servedMillis the time against which expiry is checked
   */
  void store(ClusterRecord cluster, long servedMillis) {
    if (idempotencyRecords != null) {
      idempotencyRecords.store(cluster.epoch(), servedMillis);
    }
    storeRows(cluster);
  }

  /** Stores the changed rows and the cluster record. */
  void storeRows(ClusterRecord cluster) {
    for (EntryTable<?, ?> table : tables) {
      if (table != null) {
        table.store();
      }
    }
    putCluster(cluster);
  }
}
