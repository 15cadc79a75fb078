package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * The amount of replicated time during which the cluster was unavailable.
 *
 * @param lostMillis 0 if the cluster has never been down
 */
public record AgeRecord(long lostMillis) {

  /** Where this record is stored. */
  public static final TableId<OneRow, AgeRecord> TABLE =
      new TableId<>("age", 24, FeatureLevel.IDEMPOTENCY, 1);

  /**
   * Returns served time, the clock for expiry. Within an entry, use {@link
   * Transition#servedMillis}.
   */
  public static long servedMillis(View view) {
    return view.cluster().replicatedTimeMillis() - lostMillis(view);
  }

  /** Returns how far served time is behind replicated time. */
  public static long lostMillis(View view) {
    AgeRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? 0 : stored.lostMillis();
  }
}
