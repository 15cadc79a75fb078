package io.tidemark.core.state;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.RequestHash;

/**
 * What became of a request that may be made again. Stored in an {@link AnswerBatch}.
 *
 * @param asked the hash of what was asked for
 * @param endMillis until when it is remembered, by {@linkplain Transition#servedMillis served time}
 * @param epoch of the cluster when it was done; printed by some templates
 * @param outcome of the command; never a refusal
 */
public record AnswerRecord(RequestHash asked, long endMillis, long epoch, Outcome outcome) {

  /** How long a request may be made again, at least. */
  public static final long KEPT_MILLIS = 24 * 3_600_000L;
}
