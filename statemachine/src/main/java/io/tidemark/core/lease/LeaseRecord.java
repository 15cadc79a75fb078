package io.tidemark.core.lease;

import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;

/**
 * The stored state of a lease.
 *
 * @param token the fencing token, larger than that of every previous holder
 * @param endMillis when the lease expires, in {@linkplain AgeRecord#servedMillis served time}
 */
public record LeaseRecord(String holder, long token, long endMillis) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, LeaseRecord> TABLE =
      new TableId<>("leases", 30, FeatureLevel.LEASES, 1_000_000);

  /** Returns whether the lease is held at a served time. */
  public boolean isHeld(long nowMillis) {
    return endMillis > nowMillis;
  }
}
