package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;
import java.util.Objects;

/**
 * The limits of the tables that grow with the number of requests. A request that would exceed one
 * is rejected.
 *
 * @param documents how many refs can have a number
 * @param transactions how many transactions can be stored, whether open or ended
 * @param idempotencyRecords how many results of requests with an idempotency key can be stored
 */
public record HistoryLimits(long documents, long transactions, long idempotencyRecords) {

  /** Where the limits are stored once they have been changed. */
  public static final TableId<OneRow, HistoryLimits> TABLE =
      new TableId<>("limits", 44, FeatureLevel.HISTORY_LIMITS, 1);

  /** The highest value of a limit. */
  public static final long MAX = 1_000_000_000_000L;

  /**
   * The fixed limits below {@link FeatureLevel#HISTORY_LIMITS}: 80 % of {@link TableId#rowsMax}.
   */
  public static final HistoryLimits FIXED = new HistoryLimits(16_000_000, 8_000_000, 12_000_000);

  /**
   * The initial limits from {@link FeatureLevel#HISTORY_LIMITS} on. A tenant's share, which is
   * half, fits a billion documents, a week of transactions at 3,000 a second, and a day of
   * idempotency keys at 5,000 a second. Replicas decide by them, so they must never change.
   */
  public static final HistoryLimits DEFAULT =
      new HistoryLimits(2_000_000_000L, 4_000_000_000L, 1_000_000_000L);

  /** Returns the limits in effect. Within an entry, use {@link Transition#limits}. */
  public static HistoryLimits of(View view) {
    return of(view, view.cluster().featureLevel());
  }

  static HistoryLimits of(View view, int featureLevel) {
    return featureLevel < FeatureLevel.HISTORY_LIMITS
        ? FIXED
        : Objects.requireNonNullElse(view.table(TABLE).get(OneRow.KEY), DEFAULT);
  }

  /** Tells a rejected caller how a limit can be raised. */
  public static String advice(View view) {
    return view.cluster().featureLevel() < FeatureLevel.HISTORY_LIMITS
        ? "the limit rises once the upgrade of all members is finished"
        : "an operator can raise the limit with PATCH /v1/cluster/limits";
  }
}
