package io.tidemark.core.limit;

import io.tidemark.core.access.KeyOfTenant;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.CompensationTurn;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.line.GapLimit;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.ReservedRecord;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyBatch;
import io.tidemark.core.state.IdempotencyCount;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.tenant.DailyUsage;
import io.tidemark.core.tenant.PurgeRules;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FeatureLevel;
import java.util.Set;

/** Reports the use and the effective limit of each table that has a limit of its own. */
public final class TableLimits {

  /** Indexes and summaries. They follow another table, and refuse no row themselves. */
  private static final Set<TableId<?, ?>> DERIVED =
      Set.of(
          RefOfValue.TABLE,
          DocumentIndex.IN_ORDER,
          DocumentIndex.BY_ID,
          Corrections.TABLE,
          TransactionDeadline.TABLE,
          TransactionOfValues.TABLE,
          ReservedCapacityRecord.TABLE,
          SeriesRecord.RESERVED_CAPACITY,
          ReservedRecord.TABLE,
          LeaseEnd.TABLE,
          CompensationTurn.TABLE,
          CompensationRecord.DEAD,
          KeyOfTenant.TABLE,
          PurgeRules.QUEUE,
          DailyUsage.TABLE);

  private TableLimits() {}

  /** Returns whether the table can reach a limit of its own. */
  public static boolean isCapped(TableId<?, ?> table) {
    return table.rowsMax() > 1 && !DERIVED.contains(table);
  }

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
      return table.userRowsMax(level);
    }
    HistoryLimits limits = HistoryLimits.of(view);
    if (table.equals(DocumentIndex.IN_ORDER)
        || table.equals(DocumentIndex.BY_ID)
        || table.equals(Corrections.TABLE)) {
      return limits.documents() + limits.transactions() * TransactionCommand.ITEMS_MAX;
    }
    if (table.equals(RefRecord.TABLE)
        || table.equals(RefOfValue.TABLE)
        || table.equals(UnprintedSeries.TABLE)) {
      return limits.documents();
    }
    if (table.equals(TransactionRecord.TABLE) || table.equals(TransactionDeadline.TABLE)) {
      return limits.transactions();
    }
    if (table.equals(TransactionOfValues.TABLE)) {
      return limits.transactions() * TransactionCommand.ITEMS_MAX;
    }
    if (table.equals(GapRecord.TABLE)) {
      return GapLimit.gapsMax(limits, level);
    }
    return table.equals(IdempotencyBatch.TABLE)
        ? limits.idempotencyRecords()
        : table.userRowsMax(level);
  }
}
