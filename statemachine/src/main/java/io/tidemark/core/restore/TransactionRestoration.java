package io.tidemark.core.restore;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Table;
import io.tidemark.core.state.Tables;
import io.tidemark.core.transaction.OpenDates;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Restores open transactions. The original cluster may have ended them after the backup, so they
 * wait for a manual decision, and lose their reserved capacity. Those whose deadline had passed in
 * the backup expire.
 */
final class TransactionRestoration {

  private static final int AT_ONCE_MAX = 10_000;

  private TransactionRestoration() {}

  static void applyTo(Tables tables) {
    List<Map.Entry<TransactionKey, TransactionRecord>> some = open(tables);
    while (!some.isEmpty()) {
      some.forEach(open -> restore(tables, open.getKey(), open.getValue()));
      some = open(tables);
    }
    clear(tables.table(ReservedCapacityRecord.TABLE));
    clear(tables.table(SeriesRecord.RESERVED_CAPACITY));
    clear(tables.table(OpenDates.TABLE));
    CompensationRestoration.applyTo(tables);
  }

  private static <K extends Comparable<? super K>> void clear(Table<K, ?> table) {
    List<K> keys = new ArrayList<>();
    table.scanAll((key, _) -> keys.add(key));
    keys.forEach(table::delete);
  }

  /** Returns the next batch of open transactions. A table can't be changed during a scan. */
  private static List<Map.Entry<TransactionKey, TransactionRecord>> open(Tables tables) {
    List<Map.Entry<TransactionKey, TransactionRecord>> open = new ArrayList<>();
    tables
        .table(TransactionDeadline.TABLE)
        .scanAll((deadline, row) -> {
          TransactionRecord stored =
              tables.table(TransactionRecord.TABLE).get(deadline.transaction());
          // Those already converted sort after the open ones, and before the ended ones.
          return stored != null
              && stored.state() == TransactionState.OPEN
              && open.add(Map.entry(deadline.transaction(), stored))
              && open.size() < AT_ONCE_MAX;
        });
    return open;
  }

  private static void restore(Tables tables, TransactionKey key, TransactionRecord open) {
    long served = AgeRecord.servedMillis(tables);
    boolean over = open.stateAt(served) == TransactionState.EXPIRED;
    long endedMillis = over ? tables.cluster().replicatedTimeMillis() : 0;
    TransactionRecord left =
        new TransactionRecord(
            open.id(),
            over ? TransactionState.EXPIRED : TransactionState.UNKNOWN,
            open.items(),
            // The operator who decides it has no attempt, and may have to repeat the request.
            over ? open.opening() : open.opening().asFirstAttempt(),
            over ? served + TransactionRecord.KEPT_MILLIS : TransactionRecord.NEVER_MILLIS,
            new Ending(endedMillis, open.ending().reason(), open.ending().by(), null),
            open.saga(),
            List.of());
    if (over && !open.saga().isEmpty()) {
      CompensationRestoration.expired(tables, key.tenant(), open);
    }
    for (TransactionItem item : open.items()) {
      if (over && item.isNumbered()) {
        tables
            .table(GapRecord.TABLE)
            .put(
                new RangeKey(item.line(key.tenant()), item.numbers().range().first()),
                new GapRecord(
                    item.numbers().range().end(),
                    GapRecord.Cause.EXPIRED,
                    "",
                    endedMillis,
                    "",
                    open.id(),
                    item.numbers().details()));
      }
    }
    tables.table(TransactionRecord.TABLE).put(key, left);
    tables.table(TransactionDeadline.TABLE).delete(open.deadline(key.tenant()));
    tables.table(TransactionDeadline.TABLE).put(left.deadline(key.tenant()), OneRow.KEY);
  }
}
