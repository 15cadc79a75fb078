package io.tidemark.core.event;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;

/**
 * Something that people or programs have changed, as it is told for ever.
 *
 * @param tenant who may read it
 * @param timeMillis Unix time; never goes back from one event to the next
 * @param line JSON in ASCII, whose hash stands in the line of the next event
 */
public record EventRecord(TenantId tenant, long timeMillis, String line) {

  /** Where these records are stored, by their numbers. */
  public static final TableId<Long, EventRecord> TABLE =
      new TableId<>("events", 40, FeatureLevel.ACCESS, 1_000_000);
}
