package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/** The total number of idempotency records in all batches. */
public record IdempotencyCount(long requests) {

  /** Where this record is stored. */
  public static final TableId<OneRow, IdempotencyCount> TABLE =
      new TableId<>("answer_count", 21, FeatureLevel.IDEMPOTENCY, 1);

  /** Returns the stored count. */
  public static long of(View view) {
    IdempotencyCount stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? 0 : stored.requests();
  }
}
