package io.tidemark.node.register.event;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Selects events. An empty text or a null time selects all.
 *
 * @param action an action, or the part before its dot, such as {@code transaction}
 * @param object as it appears in events, or an ID, a ref or a key's name
 * @param principal as it appears in events, the identity behind a pseudonym, or a key's name
 * @param from the earliest time, inclusive
 * @param to the latest time, inclusive
 */
public record EventFilter(
    String action,
    String object,
    String principal,
    String requestId,
    @Nullable Instant from,
    @Nullable Instant to) {

  /** Selects every event. */
  public static final EventFilter ALL = new EventFilter("", "", "", "", null, null);
}
