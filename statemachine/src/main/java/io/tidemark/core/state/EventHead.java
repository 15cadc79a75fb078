package io.tidemark.core.state;

import io.tidemark.core.value.FeatureLevel;

/**
 * The head of the event chain.
 *
 * @param next the number of the next event, starting at 1
 * @param hash the SHA-256 of the last event's line, in hex
 * @param first the number of the oldest retained event
 * @param firstMillis the time of that event
 * @param characters the total length of the retained lines
 * @param timeMillis the time of the last event
 */
public record EventHead(
    long next, String hash, long first, long firstMillis, long characters, long timeMillis) {

  /** Where this record is stored. */
  public static final TableId<OneRow, EventHead> TABLE =
      new TableId<>("event_head", 41, FeatureLevel.EVENTS, 1);

  /** The head of an empty chain. */
  public static final EventHead NOTHING = new EventHead(1, "0".repeat(64), 1, 0, 0, 0);

  /** Returns the stored head. */
  public static EventHead of(View view) {
    EventHead stored = view.table(TABLE).get(OneRow.KEY);
    return stored == null ? NOTHING : stored;
  }
}
