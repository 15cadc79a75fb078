package io.tidemark.core.limit;

import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionLimits;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FeatureLevel;

/** Reports the use and the effective limit of each table that has a limit of its own. */
public final class TableLimits {

  private TableLimits() {}

  /** Returns the table's size. Idempotency records are counted singly, not in batches. */
  public static long used(View view, TableId<?, ?> table) {
    return table.equals(IdempotencyBatch.TABLE)
        ? IdempotencyCount.of(view)
        : view.table(table).rows();
  }

  /** Returns the size at which users can no longer add rows. */
  public static long limit(View view, TableId<?, ?> table) {
    int level = view.cluster().featureLevel();
    if (level < FeatureLevel.HISTORY_LIMITS) {
      return table.userRowsMax();
    }
    HistoryLimits limits = HistoryLimits.of(view);
    if (table.equals(DocumentIndex.IN_ORDER)
        || table.equals(DocumentIndex.BY_ID)
        || table.equals(Corrections.TABLE)) {
      return limits.documents() + limits.transactions() * TransactionCommand.ITEMS_MAX;
    }
    if (table.equals(RefRecord.TABLE) || table.equals(RefOfValue.TABLE)) {
      return limits.documents();
    }
    if (table.equals(TransactionRecord.TABLE) || table.equals(TransactionDeadline.TABLE)) {
      return limits.transactions();
    }
    if (table.equals(TransactionOfValues.TABLE)) {
      return limits.transactions() * TransactionCommand.ITEMS_MAX;
    }
    if (table.equals(GapRecord.TABLE)) {
      return TransactionLimits.gapsMax(limits, level);
    }
    return table.equals(IdempotencyBatch.TABLE) ? limits.idempotencyRecords() : table.userRowsMax();
  }
}
