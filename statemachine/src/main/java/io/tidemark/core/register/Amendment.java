package io.tidemark.core.register;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionAmendments;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.TenantId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an imported row adds to a recorded document. Each text is empty unless the document lacks it
 * and the row has it.
 */
record Amendment(
    boolean cancels, String reason, String ref, String date, @Nullable DocumentId corrects) {

  static final Amendment NONE = new Amendment(false, "", "", "", null);

  /** Returns the part that a held namespace takes without an update. */
  Amendment cancellation() {
    return new Amendment(cancels, reason, "", "", null);
  }

  /** Applies it to one value of a document. Returns a rejection, or null. */
  @Nullable Rejected apply(
      Transition transition,
      Envelope envelope,
      NamespaceRecord namespace,
      Document known,
      long value) {
    Rejected full = CancelRules.noRoomToIsolate(transition, known);
    if (full != null) {
      return full;
    }
    if (cancels) {
      CancelRules.cancel(transition, envelope, namespace, known, value, reason);
    }
    LineKey line =
        Objects.requireNonNull(
            Lines.key(transition.view(), namespace, known.details().series(), known.label()));
    // Cancelling one value of a batch has given it another key.
    RefKey key = RefRecords.keyOfValue(transition.view(), namespace, line, value);
    if (key == null) {
      applyToTransaction(transition, known.transaction(), new RangeKey(line, value));
    } else {
      DocumentDetails details =
          date.isEmpty() ? known.details() : known.details().withStatedDate(date);
      RefRecords.amend(
          transition,
          namespace,
          RefRecords.isolate(transition, namespace, key, value),
          ref,
          corrects == null ? details : details.withCorrects(corrects),
          reason.isEmpty() ? known.reason() : reason);
    }
    return null;
  }

  private void applyToTransaction(Transition transition, String id, RangeKey number) {
    TenantId tenant = number.line().tenant();
    if (!cancels && !reason.isEmpty()) {
      TransactionAmendments.giveReason(
          transition, tenant, Register.transaction(transition.view(), tenant, id), reason);
    }
    if (corrects != null) {
      TransactionAmendments.link(
          transition, Register.transaction(transition.view(), tenant, id), number, corrects);
    }
  }
}
