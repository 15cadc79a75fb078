package io.tidemark.core.register;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.EventFacts;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionAmendments;
import io.tidemark.core.transaction.TransactionItem;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.TenantId;
import org.jspecify.annotations.Nullable;

/** Decides the cancellation of a document by its ID, whichever way it came. */
final class CancelRules {

  private CancelRules() {}

  static Outcome byValue(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      RegisterCommand.CancelValue command) {
    LineKey line = Lines.key(transition.view(), namespace, command.series(), command.label());
    Document known =
        line == null || command.value() < 0
            ? null
            : Register.byValue(transition.view(), namespace, line, command.value());
    return known == null || !known.details().series().equals(command.series())
        ? notFound(namespace)
        : decide(transition, envelope, namespace, known, command.value(), command.reason());
  }

  static Outcome byId(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      RegisterCommand.CancelId command) {
    for (Register.Owner owner :
        Register.byId(transition.view(), namespace.tenant(), command.id())) {
      Document known = owner.document();
      if (known != null && owner.namespace().number() == namespace.number()) {
        return decide(transition, envelope, namespace, known, 0, command.reason());
      }
    }
    return notFound(namespace);
  }

  private static Outcome decide(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      Document known,
      long value,
      String reason) {
    if (known.cancelled()) {
      if (known.key() != null) {
        RefRecords.confirmCancellation(transition, namespace, known.key());
      }
      return new RegisterOutcome.Amended(true);
    }
    if (ClosedBooks.covers(
        namespace.rule(), known.label(), known.details(), known.issuedMillis())) {
      return ClosedBooks.rejection(namespace);
    }
    if (known.key() == null
        && Register.transaction(transition.view(), namespace.tenant(), known.transaction())
                .idCount()
            > 1) {
      return Rejected.of(
          RejectionReason.PART_OF_TRANSACTION,
          "the document is one of several of transaction %1$s, which are cancelled together; cancel the transaction with POST /v1/transactions/%1$s/cancel"
              .formatted(known.transaction()));
    }
    Rejected full = noRoomToIsolate(transition, known);
    if (full != null) {
      return full;
    }
    cancel(transition, envelope, namespace, known, value, reason);
    return new RegisterOutcome.Amended(false);
  }

  /** Returns a rejection if the document is a batch and there is no room for its parts, or null. */
  static @Nullable Rejected noRoomToIsolate(Transition transition, Document known) {
    return known.key() != null && known.count() > 1 ? RefRecords.noRoom(transition) : null;
  }

  /**
   * Cancels an issued document, and records the events. One that only its transaction records takes
   * the transaction's other documents with it.
   *
   * @param value the one to cancel, if the document is a batch
   */
  static void cancel(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      Document known,
      long value,
      String reason) {
    View view = transition.view();
    RefKey key = known.key();
    if (key == null) {
      TransactionAmendments.cancel(
          transition,
          envelope,
          Register.transaction(view, namespace.tenant(), known.transaction()),
          reason);
      return;
    }
    RefRecord cancelled =
        RefRecords.cancel(
            transition,
            namespace,
            RefRecords.isolate(transition, namespace, key, value),
            reason,
            envelope.principal());
    EventChain.add(
        transition,
        EventRules.actor(transition, envelope),
        "document.cancelled",
        namespace.name().value(),
        EventFacts.document(cancelled));
    LineKey line = Lines.key(view, namespace, known.details().series(), known.label());
    TransactionRecord imported = line == null ? null : TransactionOfValues.of(view, line, value);
    if (imported != null
        && imported.state() == TransactionState.COMMITTED
        && imported.items().stream()
            .allMatch(item -> isCancelled(view, namespace.tenant(), item))) {
      TransactionAmendments.cancel(transition, envelope, imported, reason);
    }
  }

  /** A number of a committed transaction has a gap only if it was cancelled on its own. */
  private static boolean isCancelled(View view, TenantId tenant, TransactionItem item) {
    return item.isNumbered()
        && view.table(GapRecord.TABLE)
                .get(new RangeKey(item.line(tenant), item.numbers().range().first()))
            != null;
  }

  private static Rejected notFound(NamespaceRecord namespace) {
    return Rejected.of(
        RejectionReason.DOCUMENT_NOT_FOUND,
        "namespace %s has no document with that ID".formatted(namespace.name()));
  }
}
