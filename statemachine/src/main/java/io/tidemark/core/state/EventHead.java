package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * Where the chain of events ends.
 *
 * @param next the number of the next event; the first one is 1
 * @param hash of the last event's line, as {@code EventChain.hash} tells it
 * @param first the number of the oldest event that is kept
 * @param firstMillis its time
 * @param characters how many all kept lines have together
 * @param timeMillis of the last event
 */
public record EventHead(
    long next, String hash, long first, long firstMillis, long characters, long timeMillis) {

  /** Where this record is stored. */
  public static final TableId<OneRow, EventHead> TABLE =
      new TableId<>("event_head", 41, FeatureLevel.ACCESS, 1);

  /** Before the first event. */
  public static final EventHead NOTHING = new EventHead(1, "0".repeat(64), 1, 0, 0, 0);

  /** The head as it is stored. */
  public static EventHead of(View view) {
    EventHead stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? NOTHING : stored;
  }
}
