package io.tidemark.core.transaction;

import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import java.util.Comparator;

/**
 * Key of the index of transaction deadlines. Undecided transactions come first, ordered by expiry
 * time. Ended ones follow, ordered by the time from which they may be deleted.
 *
 * @param over whether the transaction has ended
 */
public record TransactionDeadline(boolean over, long endMillis, TransactionKey transaction)
    implements Comparable<TransactionDeadline> {

  /** Where the index is stored. */
  public static final TableId<TransactionDeadline, OneRow> TABLE =
      new TableId<>("transaction_ends", 26, FeatureLevel.TRANSACTIONS, TransactionRecord.ROWS_MAX);

  private static final Comparator<TransactionDeadline> ORDER =
      Comparator.comparing(TransactionDeadline::over)
          .thenComparingLong(TransactionDeadline::endMillis)
          .thenComparing(TransactionDeadline::transaction);

  /** Returns a lower bound for the deadlines of either ended or undecided transactions. */
  public static TransactionDeadline first(boolean over) {
    return new TransactionDeadline(over, 0, TransactionKey.LOWEST);
  }

  @Override
  public int compareTo(TransactionDeadline other) {
    return ORDER.compare(this, other);
  }
}
