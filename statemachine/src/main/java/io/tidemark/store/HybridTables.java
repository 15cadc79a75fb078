package io.tidemark.store;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Tables;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.encoding.Schema;
import io.tidemark.encoding.TableEncoding;
import java.util.function.Predicate;

/** The tables inside one transaction of a {@link HybridStore}. Used by one thread. */
final class HybridTables implements Tables {

  private final Predicate<TableId<?, ?>> isHistory;
  private final LmdbTables lmdb;
  private final HistoryTransaction history;
  private long index;

  /**
   * @param index the log index of the history, until a cluster record is written
   */
  HybridTables(
      Predicate<TableId<?, ?>> isHistory, LmdbTables lmdb, HistoryTransaction history, long index) {
    this.isHistory = isHistory;
    this.lmdb = lmdb;
    this.history = history;
    this.index = index;
  }

  @Override
  public ClusterRecord cluster() {
    return lmdb.cluster();
  }

  @Override
  public void putCluster(ClusterRecord cluster) {
    lmdb.putCluster(cluster);
    index = cluster.applied().index();
  }

  @Override
  public <K extends Comparable<? super K>, V> Table<K, V> table(TableId<K, V> id) {
    if (!isHistory.test(id)) {
      return lmdb.table(id);
    }
    Rows.Counted rows = history.rows(id);
    if (id.equals(TransactionDeadline.TABLE)) {
      rows = new SplitRows(lmdb.rows(id), HistoryTables.FIRST_ENDED_DEADLINE, rows);
    }
    TableEncoding<K, V> encoding = Schema.CURRENT.encodingOf(id);
    return new EncodedTable<>(rows, encoding, new LastRecord<>(encoding::decode));
  }

  HistoryTotals totals() {
    return history.totalsAt(index);
  }
}
