package io.tidemark.core.lease;

import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;

/**
 * Whose something is for a while.
 *
 * @param token larger than that of every holder before
 * @param endMillis by {@linkplain AgeRecord#servedMillis served time}
 */
public record LeaseRecord(String holder, long token, long endMillis) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, LeaseRecord> TABLE =
      new TableId<>("leases", 30, FeatureLevel.ACCESS, 1_000_000);

  /** Whether it is somebody's at a moment of served time. */
  public boolean isHeld(long nowMillis) {
    return endMillis > nowMillis;
  }
}
