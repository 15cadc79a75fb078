package io.tidemark.core.transaction;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.value.FeatureLevel;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes the openings of one transaction id, so that a request from a stalled worker can't
 * act on a transaction that has since expired and been opened again.
 *
 * <p>An attempt is identified by its opening time. Unlike a counter, that doesn't start again when
 * the row is deleted, and rows written at any feature level have it.
 */
public final class TransactionAttempts {

  /** No attempt: a command applies only if the transaction was never reopened. */
  public static final long NONE = 0;

  private TransactionAttempts() {}

  /**
   * Returns a rejection unless a command that names this attempt is meant for the current one, or
   * null. It never names the current attempt, which a stalled worker must not use.
   */
  public static @Nullable Rejected refusal(TransactionRecord current, long attempt) {
    if (attempt != NONE) {
      return attempt == current.attempt() ? null : stale(current.id(), attempt);
    }
    return current.opening().reopened()
        ? Rejected.of(
            RejectionReason.TRANSACTION_ENDED,
            "transaction %s expired and was opened again, so it may belong to another worker; send the attempt that your own opening returned"
                .formatted(current.id()))
        : null;
  }

  /** Returns the rejection for an attempt that is not the current one. */
  public static Rejected stale(String id, long attempt) {
    return Rejected.of(
        RejectionReason.TRANSACTION_ENDED,
        "attempt %d is not the current attempt of transaction %s: a transaction that expired and was opened again belongs to the caller that reopened it; discard the numbers of your attempt"
            .formatted(attempt, id));
  }

  /** Returns the opening of a new attempt, which is always later than that of the previous one. */
  static Opening opening(
      Transition transition,
      @Nullable TransactionRecord former,
      TransactionCommand.Reserve command) {
    long now = transition.replicatedTimeMillis();
    int level = transition.featureLevel();
    // Below level 6 the order follows from replicated time: the previous attempt had to expire
    // first.
    long millis =
        former == null || level < FeatureLevel.TRANSACTION_ATTEMPTS
            ? now
            : Math.max(now, former.attempt() + 1);
    boolean reopened =
        former != null && former.wasOpened() && level >= FeatureLevel.REOPENED_TRANSACTIONS;
    return new Opening(command.ref(), millis, Origin.OPENED, command.owner(), reopened);
  }

  /**
   * Records a repeated opening, and returns the row. A retry looks like a second worker. That errs
   * on the safe side: if its only worker fails, the transaction expires instead of being voided.
   */
  static TransactionRecord share(
      Transition transition, TransactionKey key, TransactionRecord known) {
    if (transition.featureLevel() < FeatureLevel.SHARED_ATTEMPTS
        || known.state() != TransactionState.OPEN
        || known.isShared()) {
      return known;
    }
    TransactionRecord shared = known.withOrigin(Origin.SHARED);
    transition.put(TransactionRecord.TABLE, key, shared);
    return shared;
  }

  /** Returns the feature level of a command that names this attempt. */
  static int featureLevel(long attempt) {
    return attempt == NONE ? FeatureLevel.TRANSACTIONS : FeatureLevel.TRANSACTION_ATTEMPTS;
  }
}
