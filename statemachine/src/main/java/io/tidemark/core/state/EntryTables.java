package io.tidemark.core.state;

import org.jspecify.annotations.Nullable;

/**
 * The tables as one entry of the log sees and changes them. Its commands mostly read and write the
 * same few rows, so each is read once and written once. Used by one thread, for one entry.
 */
final class EntryTables implements View {

  private final Tables stored;
  private @Nullable EntryAnswers answers;

  /** By their tags; null until one is asked for. */
  private final @Nullable EntryTable<?, ?>[] tables = new EntryTable<?, ?>[TableId.TAG_MAX + 1];

  EntryTables(Tables stored) {
    this.stored = stored;
  }

  /** The cluster's record as it was before the entry. */
  @Override
  public ClusterRecord cluster() {
    return stored.cluster();
  }

  @Override
  @SuppressWarnings("unchecked") // It was made for this very id.
  public <K extends Comparable<? super K>, V> EntryTable<K, V> table(TableId<K, V> id) {
    EntryTable<?, ?> known = tables[id.tag()];
    if (known == null) {
      known = new EntryTable<>(stored.table(id));
      tables[id.tag()] = known;
    }
    return (EntryTable<K, V>) known;
  }

  /** What requests were answered. */
  EntryAnswers answers() {
    EntryAnswers known = answers;
    if (known == null) {
      known = new EntryAnswers(this, stored.requests());
      answers = known;
    }
    return known;
  }

  /**
   * Ends the entry: what it has changed is stored.
   *
   * @param servedMillis the time by which things are forgotten
   */
  void store(ClusterRecord cluster, long servedMillis) {
    if (answers != null) {
      answers.store(cluster.epoch(), servedMillis);
    }
    for (EntryTable<?, ?> table : tables) {
      if (table != null) {
        table.store();
      }
    }
    stored.putCluster(cluster);
  }
}
