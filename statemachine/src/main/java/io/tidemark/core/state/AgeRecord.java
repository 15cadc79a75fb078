package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * How much of replicated time passed while nobody could ask.
 *
 * @param lostMillis 0 in a cluster that never stood still
 */
public record AgeRecord(long lostMillis) {

  /** Where this record is stored. */
  public static final TableId<OneRow, AgeRecord> TABLE =
      new TableId<>("age", 24, FeatureLevel.ACCESS, 1);

  /**
   * The time by which things are forgotten, as {@link Transition#servedMillis} tells it within an
   * entry.
   */
  public static long servedMillis(View view) {
    return view.cluster().replicatedTimeMillis() - lostMillis(view);
  }

  static long lostMillis(View view) {
    AgeRecord stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? 0 : stored.lostMillis();
  }
}
