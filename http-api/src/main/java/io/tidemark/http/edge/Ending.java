package io.tidemark.http.edge;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * How a document, a transaction or a compensation ended. Ending it again succeeds, so that a client
 * can retry, but changes nothing.
 *
 * @param state such as {@code cancelled}
 * @param by null if it is unknown, or hidden from the caller
 */
public record Ending(
    String state, @Nullable String reason, @Nullable Instant time, @Nullable String by) {

  /** Warns the caller if this is not the ending that it has requested, but an earlier one. */
  public void warnIfEarlier(Exchange exchange, String requestedReason) {
    boolean dropped = !requestedReason.isEmpty() && !requestedReason.equals(reason);
    boolean byOther = by != null && !by.equals(exchange.context().caller().principal().text());
    if (dropped || byOther) {
      exchange.warn(
          "it was already %s%s%s, %s%s"
              .formatted(
                  state,
                  time == null ? "" : " at " + time.truncatedTo(ChronoUnit.SECONDS),
                  by == null ? "" : " by " + by,
                  reason == null ? "without a reason" : "with the reason '" + reason + "'",
                  dropped ? "; your reason was not recorded" : ""));
    }
  }
}
