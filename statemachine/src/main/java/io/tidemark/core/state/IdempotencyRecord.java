package io.tidemark.core.state;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.RequestHash;

/**
 * An idempotency record: the result of a request, kept for retries in an {@link IdempotencyBatch}.
 *
 * @param fingerprint the hash of the request's parameters
 * @param endMillis when the record expires, in {@linkplain Transition#servedMillis served time}
 * @param epoch the cluster's epoch when the request was executed; some templates print it
 * @param outcome the outcome of the command; never a rejection
 */
public record IdempotencyRecord(
    RequestHash fingerprint, long endMillis, long epoch, Outcome outcome) {

  /** The minimum time for which a request can be retried. */
  public static final long KEPT_MILLIS = 24 * 3_600_000L;
}
