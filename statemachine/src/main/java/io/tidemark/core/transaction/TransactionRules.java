package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.line.GapLimit;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Decides the life cycle of transactions.
 *
 * <ol>
 *   <li>A transaction ends once. Repeating the same commit or void succeeds, and the opposite one
 *       is rejected. An expired transaction has numbered no document, so it can be reopened.
 *   <li>By default, numbers are assigned at commit. Nothing is locked until then, and an aborted
 *       transaction leaves no gap. Early numbers are assigned when it opens, and a {@link
 *       GapRecord} explains them if it never commits.
 *   <li>An open transaction reserves capacity, so a commit never finds its sequence exhausted.
 *   <li>A repeated opening shares the attempt. A worker that fails can then leave it to the others.
 *   <li>A command acts only within its caller's {@link TransactionScope scope}, and must name the
 *       attempt once the transaction was reopened.
 * </ol>
 */
public final class TransactionRules {

  private TransactionRules() {}

  public static Outcome decide(
      Transition transition, Envelope envelope, TransactionCommand command) {
    if (!TransactionKey.isId(command.id())) {
      return noId(command.id());
    }
    if (command.reason().length() > TransactionRecord.REASON_LENGTH_MAX) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "the reason has more than %d characters".formatted(TransactionRecord.REASON_LENGTH_MAX));
    }
    TransactionKey key = new TransactionKey(envelope.tenant(), command.id());
    TransactionRecord known = TransactionEnds.current(transition, key);
    Rejected refusal = known == null ? null : refusal(known, command);
    if (refusal != null) {
      return refusal;
    }
    return switch (command) {
      case TransactionCommand.Reserve c ->
          known == null || mayReopen(known, envelope, c)
              ? reserve(transition, envelope, key, known, c)
              : reservedBefore(transition, key, known, c);
      case TransactionCommand.Commit c ->
          known == null ? unknown(key) : commit(transition, envelope, key, known, c.places());
      case TransactionCommand.VoidTransaction c ->
          known == null || !known.wasOpened()
              ? EarlyVoids.decide(transition, envelope, key, known, c)
              : voidTransaction(transition, envelope, key, known, c);
      case TransactionCommand.Cancel ignored ->
          known == null
              ? unknown(key)
              : cancelUnlessClosed(transition, envelope, key, known, command.reason());
    };
  }

  /** Returns a rejection if the transaction or its attempt is not the caller's, or null. */
  private static @Nullable Rejected refusal(TransactionRecord known, TransactionCommand command) {
    boolean endsAttempt =
        command instanceof TransactionCommand.Commit
            || command instanceof TransactionCommand.VoidTransaction;
    Rejected stale = endsAttempt ? TransactionAttempts.refusal(known, command.attempt()) : null;
    return stale != null ? stale : command.scope().refusal(known, actionOf(command));
  }

  private static String actionOf(TransactionCommand command) {
    return switch (command) {
      case TransactionCommand.Reserve _ -> "opening";
      case TransactionCommand.Commit _ -> "committing";
      case TransactionCommand.VoidTransaction _ -> "voiding";
      case TransactionCommand.Cancel _ -> "cancelling";
    };
  }

  /**
   * Returns whether the transaction has expired, or has only an early void that allows this
   * opening.
   */
  private static boolean mayReopen(
      TransactionRecord known, Envelope envelope, TransactionCommand.Reserve command) {
    return known.state() == TransactionState.EXPIRED
        || (!known.wasOpened() && !EarlyVoids.forbids(known, envelope, command));
  }

  private static Outcome reserve(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      @Nullable TransactionRecord former,
      TransactionCommand.Reserve command) {
    if (former != null && CompensationRules.isUnfinished(transition, key.tenant(), former.saga())) {
      return Rejected.of(
          RejectionReason.TRANSACTION_ENDED,
          "the steps of transaction %s are still being undone; retry once its compensations are done or dismissed, or take another id"
              .formatted(key.id()));
    }
    Rejected refusal = refusal(transition, key, command);
    if (refusal != null) {
      return refusal;
    }
    // The cleanup above may just have deleted it.
    if (former != null && transition.view().table(TransactionRecord.TABLE).get(key) != null) {
      TransactionEnds.delete(transition, key, former);
    }
    TransactionItems items = new TransactionItems(transition, envelope, key);
    for (Wanted wanted : command.wanted()) {
      refusal = items.open(wanted);
      if (refusal != null) {
        return refusal;
      }
    }
    TransactionRecord opened =
        new TransactionRecord(
            key.id(),
            TransactionState.OPEN,
            items.list(),
            TransactionAttempts.opening(transition, former, command),
            transition.servedMillis() + command.ttlMillis(),
            Ending.pending(envelope.principal()),
            "",
            List.of());
    int step = 1;
    for (Compensation call : command.compensations()) {
      opened = TransactionCompensations.add(transition, key, opened, call, step++);
    }
    TransactionEnds.put(transition, key, opened);
    OpenDates.add(transition, key.tenant(), opened);
    return new TransactionOutcome.TransactionStored(opened, false);
  }

  private static @Nullable Rejected refusal(
      Transition transition, TransactionKey key, TransactionCommand.Reserve command) {
    if (!command.isWithinBounds()) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND, "a field of the transaction is out of bounds");
    }
    Rejected held = RefHold.of(transition.view()).refusalWithoutNamespace(key.tenant());
    if (held != null && command.wanted().isEmpty()) {
      return held;
    }
    TransactionEnds.expireOverdue(transition, TransactionEnds.COUNT_MAX);
    if (!command.compensations().isEmpty()) {
      CompensationSweep.run(transition, CompensationSweep.SAGAS_MAX);
    }
    if (TransactionLimits.isFull(transition)) {
      return Rejected.of(
          RejectionReason.LIMIT_REACHED,
          "the cluster has reached its limit of transactions; voided ones may be deleted after a"
              + " day, committed ones with their documents; "
              + HistoryLimits.advice(transition.view()));
    }
    return GapLimit.hasTooManyGaps(transition) && command.wanted().stream().anyMatch(Wanted::early)
        ? Rejected.of(
            RejectionReason.LIMIT_REACHED,
            "the cluster has reached its limit of gap records; take the numbers with the commit,"
                + " which leaves none; it follows the limit of transactions, and "
                + HistoryLimits.advice(transition.view()))
        : CompensationRules.refusal(transition, key.tenant(), command.compensations(), 0);
  }

  private static Outcome commit(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      List<Place> places) {
    if (known.state() == TransactionState.COMMITTED) {
      return new TransactionOutcome.TransactionStored(known, true);
    }
    if (!known.isUndecided()) {
      return ended(known);
    }
    if (places.size() != known.items().size()) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "transaction %s is about %d namespaces, not %d"
              .formatted(key.id(), known.items().size(), places.size()));
    }
    TransactionItems items = new TransactionItems(transition, envelope, key);
    for (int i = 0; i < places.size(); i++) {
      Rejected refusal = items.commit(known, known.items().get(i), places.get(i));
      if (refusal != null) {
        return refusal;
      }
    }
    return end(transition, envelope, key, known, TransactionState.COMMITTED, items.list(), "");
  }

  private static Outcome voidTransaction(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      TransactionCommand.VoidTransaction command) {
    String reason = command.reason();
    if (known.state() == TransactionState.VOIDED) {
      return new TransactionOutcome.TransactionStored(known, true);
    }
    if (!known.isUndecided() && known.state() != TransactionState.EXPIRED) {
      return ended(known);
    }
    if (command.unlessShared() && known.isShared()) {
      // Even if it has expired: the other worker must be able to open it again.
      return new TransactionOutcome.TransactionStored(known, true);
    }
    TransactionEnds.release(
        transition, key, known, GapRecord.Cause.VOIDED, reason, envelope.principal());
    return end(transition, envelope, key, known, TransactionState.VOIDED, known.items(), reason);
  }

  private static Outcome cancelUnlessClosed(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      String reason) {
    Rejected closed =
        known.state() == TransactionState.COMMITTED
            ? TransactionAmendments.closed(transition.view(), key.tenant(), known)
            : null;
    Outcome outcome = closed != null ? closed : cancel(transition, envelope, key, known, reason);
    return outcome instanceof TransactionOutcome.TransactionStored stored
        ? new TransactionOutcome.TransactionStored(
            ImportedTransactions.confirmCancellation(
                transition, envelope, key, stored.transaction()),
            stored.replayed())
        : outcome;
  }

  static Outcome cancel(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      String reason) {
    if (known.state() == TransactionState.CANCELLED) {
      return new TransactionOutcome.TransactionStored(known, true);
    }
    if (known.state() != TransactionState.COMMITTED) {
      return ended(known);
    }
    for (TransactionItem item : known.items()) {
      if (item.isNumbered() && !GapRules.keepsOwnCancellation(transition, key, item)) {
        GapRules.explain(
            transition, key, item, GapRecord.Cause.CANCELLED, reason, envelope.principal());
      }
    }
    ImportedTransactions.cancelRefs(transition, envelope, key, known, reason);
    return end(transition, envelope, key, known, TransactionState.CANCELLED, known.items(), reason);
  }

  private static Outcome end(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      TransactionState as,
      List<TransactionItem> items,
      String reason) {
    return new TransactionOutcome.TransactionStored(
        TransactionEnds.replace(transition, key, known, as, items, reason, envelope.principal()),
        false);
  }

  private static Outcome reservedBefore(
      Transition transition,
      TransactionKey key,
      TransactionRecord known,
      TransactionCommand.Reserve command) {
    if (!known.wasOpened()) {
      return ended(known);
    }
    if (!command.matches(known, transition.featureLevel())) {
      return Rejected.of(
          RejectionReason.KEY_REUSED,
          "transaction %s exists already, with other numbers or another ref".formatted(known.id()));
    }
    // More compensations may have been added since, and those of a committed transaction are
    // deleted.
    List<Compensation> calls =
        CompensationRules.callsOf(transition.view(), key.tenant(), known.saga());
    return !known.isUndecided() || new HashSet<>(calls).containsAll(command.compensations())
        ? new TransactionOutcome.TransactionStored(
            TransactionAttempts.share(transition, key, known), true)
        : Rejected.of(
            RejectionReason.KEY_REUSED,
            "transaction %s exists already, with other compensations; add one to it instead"
                .formatted(known.id()));
  }

  static Rejected noId(String text) {
    return Rejected.of(
        RejectionReason.BAD_COMMAND,
        "'%s' is not a valid transaction id: it must have 1 to %d letters, digits, dots, dashes or underscores"
            .formatted(text, TransactionKey.ID_LENGTH_MAX));
  }

  /** Returns the rejection of a command that the state of the transaction doesn't allow. */
  public static Rejected ended(TransactionRecord known) {
    String more = known.ending().reason().isEmpty() ? "" : ": " + known.ending().reason();
    return Rejected.of(
        RejectionReason.TRANSACTION_ENDED,
        "transaction %s is %s%s"
            .formatted(
                known.id(),
                known.state().name().toLowerCase(Locale.ROOT),
                known.state() == TransactionState.EXPIRED ? "; to continue, open it again" : more));
  }

  static Rejected unknown(TransactionKey key) {
    return Rejected.of(
        RejectionReason.TRANSACTION_NOT_FOUND, "transaction %s does not exist".formatted(key.id()));
  }
}
