package io.tidemark.core.transaction;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;

/** Applies the {@link HistoryLimits} to transactions and their gaps. */
public final class TransactionLimits {

  /** Bounds the disk space of transactions that are past their minimum retention. */
  private static final long OPTIONAL_ROWS_MAX = 50_000_000;

  private TransactionLimits() {}

  /**
   * Returns the limit of gap records. Those of gapless sequences outlive their transactions, so the
   * limit grows with that of documents too.
   */
  public static long gapsMax(HistoryLimits limits, int featureLevel) {
    return featureLevel < FeatureLevel.HISTORY_LIMITS
        ? GapRecord.TABLE.userRowsMax()
        : limits.documents() + limits.transactions();
  }

  public static boolean isFull(Transition transition) {
    return rows(transition) >= transition.limits().transactions();
  }

  public static boolean hasTooManyGaps(Transition transition) {
    return transition.view().table(GapRecord.TABLE).rows()
        >= gapsMax(transition.limits(), transition.featureLevel());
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
