package io.tidemark.core.transaction;

import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;

/** Applies the {@link HistoryLimits} to transactions. */
public final class TransactionLimits {

  /** Bounds the disk space of transactions that are past their minimum retention. */
  private static final long OPTIONAL_ROWS_MAX = 50_000_000;

  private TransactionLimits() {}

  public static boolean isFull(Transition transition) {
    return rows(transition) >= transition.limits().transactions();
  }

  /** Returns whether ended transactions may be kept beyond their minimum retention. */
  static boolean hasSpareRoom(Transition transition) {
    long rowsMax =
        transition.featureLevel() < FeatureLevel.HISTORY_LIMITS
            ? TransactionRecord.ROWS_MAX / 2
            : Math.min(transition.limits().transactions() / 2, OPTIONAL_ROWS_MAX);
    return rows(transition) <= rowsMax;
  }

  private static long rows(Transition transition) {
    return transition.view().table(TransactionRecord.TABLE).rows();
  }
}
