package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * The limits of the tables that grow with the number of requests. A request that would exceed one
 * is rejected.
 *
 * @param documents how many refs can have a number
 * @param transactions how many transactions can be stored, whether open or ended
 * @param idempotencyRecords how many results of requests with an idempotency key can be stored
 */
public record HistoryLimits(long documents, long transactions, long idempotencyRecords) {

  /** The fixed limits below {@link FeatureLevel#REGISTRY}: 80 % of {@link TableId#rowsMax}. */
  public static final HistoryLimits FIXED = new HistoryLimits(16_000_000, 8_000_000, 12_000_000);

  /**
   * The initial limits from {@link FeatureLevel#REGISTRY} on. A tenant's share, which is half, fits
   * a billion documents, a week of transactions at 3,000 a second, and a day of idempotency keys at
   * 5,000 a second. Replicas decide by them, so they must never change.
   */
  public static final HistoryLimits DEFAULT =
      new HistoryLimits(2_000_000_000L, 4_000_000_000L, 1_000_000_000L);

  /** Returns the limits in effect. Within an entry, use {@link Transition#limits}. */
  public static HistoryLimits of(View view) {
    return of(view, view.cluster().featureLevel());
  }

  static HistoryLimits of(View view, int featureLevel) {
    return featureLevel < FeatureLevel.REGISTRY ? FIXED : DEFAULT;
  }
}
