package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.value.FeatureLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Voids a transaction that isn't open yet, because the request that opens it may still be in
 * flight. Its namespaces aren't known yet, so the row keeps the caller's scope, and the permission
 * is checked when the opening arrives.
 */
final class EarlyVoids {

  /** Bounds the size of a row that many callers void. */
  private static final int PATTERNS_MAX = 2 * IssueScope.PATTERNS_MAX;

  private EarlyVoids() {}

  /**
   * Returns whether it was voided by the opener, or by a caller that may issue in all its
   * namespaces.
   */
  static boolean forbids(
      TransactionRecord voided, Envelope envelope, TransactionCommand.Reserve opening) {
    TransactionScope opened =
        TransactionScope.of(
            opening.wanted().stream().map(Wanted::namespace).toList(), opening.owner());
    return voided.ending().by().equals(envelope.principal())
        || voided.voidScopes().stream().anyMatch(scope -> opened.isWithin(scope.patterns()));
  }

  /**
   * Records the void.
   *
   * @param known the row of an earlier void, if there is one
   */
  static Outcome decide(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      @Nullable TransactionRecord known,
      TransactionCommand.VoidTransaction command) {
    IssueScope scope = command.scope();
    TransactionRecord voided;
    if (known == null) {
      if (command.attempt() != TransactionAttempts.NONE) {
        // That attempt's row has been deleted, and a later attempt would not be the caller's.
        return TransactionRules.unknown(key);
      }
      // The cluster before a restore may have committed it.
      Rejected held = RefHold.of(transition.view()).refusalWithoutNamespace(key.tenant());
      if (held != null) {
        return held;
      }
      TransactionEnds.expireOverdue(transition, TransactionEnds.COUNT_MAX);
      if (TransactionLimits.isFull(transition)) {
        return TransactionRules.unknown(key);
      }
      voided = first(transition, envelope, key, command.reason());
    } else if (!scope.isStated()
        || known.voidScopes().stream().anyMatch(old -> old.covers(scope))) {
      return new TransactionOutcome.TransactionStored(known, true);
    } else {
      transition.delete(TransactionDeadline.TABLE, known.deadline(key.tenant()), OneRow.KEY);
      voided = known.keptUntil(transition.servedMillis() + TransactionRecord.KEPT_MILLIS);
      if (transition.featureLevel() >= FeatureLevel.TRANSACTION_OWNERS
          && !known.scope().isWithin(scope.patterns())) {
        voided = voided.withAnonymousEnding(); // Unrelated callers can both read it from now on.
      }
    }
    if (scope.isStated()) {
      voided = voided.voidedIn(scope);
    }
    if (voided.voidScopes().stream().mapToInt(each -> each.patterns().size()).sum()
        > PATTERNS_MAX) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "too many different keys have voided transaction %s before it was opened; void it with a key for all namespaces"
              .formatted(key.id()));
    }
    TransactionEnds.put(transition, key, voided);
    return new TransactionOutcome.TransactionStored(voided, false);
  }

  private static TransactionRecord first(
      Transition transition, Envelope envelope, TransactionKey key, String reason) {
    long now = transition.replicatedTimeMillis();
    return new TransactionRecord(
        key.id(),
        TransactionState.VOIDED,
        List.of(),
        new Opening("", now, Origin.EARLY_VOID),
        transition.servedMillis() + TransactionRecord.KEPT_MILLIS,
        new Ending(now, reason, envelope.principal(), null),
        "",
        List.of());
  }
}
