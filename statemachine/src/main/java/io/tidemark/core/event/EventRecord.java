package io.tidemark.core.event;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;

/**
 * An immutable audit event.
 *
 * @param tenant the tenant that may read it
 * @param timeMillis Unix time; never decreases from one event to the next
 * @param line ASCII JSON, whose hash is in the next event's line
 */
public record EventRecord(TenantId tenant, long timeMillis, String line) {

  /** Where these records are stored, keyed by event number. */
  public static final TableId<Long, EventRecord> TABLE =
      new TableId<>("events", 40, FeatureLevel.EVENTS, 1_000_000);
}
