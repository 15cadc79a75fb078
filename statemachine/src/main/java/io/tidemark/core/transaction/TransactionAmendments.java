package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;

/** Changes a transaction that has documents, on behalf of a command on the register. */
public final class TransactionAmendments {

  private TransactionAmendments() {}

  /** Cancels a committed transaction, and records the event. */
  public static void cancel(
      Transition transition, Envelope envelope, TransactionRecord known, String reason) {
    TransactionKey key = new TransactionKey(envelope.tenant(), known.id());
    if (TransactionRules.cancel(transition, envelope, key, known, reason)
        instanceof TransactionOutcome.TransactionStored stored) {
      TransactionEvents.record(
          transition, EventRules.actor(transition, envelope), stored.transaction());
    }
  }

  /** Sets the reason of a cancelled transaction, and of its gaps. */
  public static void giveReason(
      Transition transition, TenantId tenant, TransactionRecord known, String reason) {
    for (TransactionItem item : known.items()) {
      if (item.isNumbered()) {
        RangeKey first = new RangeKey(item.line(tenant), item.numbers().range().first());
        GapRecord.amend(transition, first, reason, item.numbers().details());
      }
    }
    transition.put(
        TransactionRecord.TABLE,
        new TransactionKey(tenant, known.id()),
        known.amended(known.items(), reason));
  }

  /** Records what the item with only this number corrects. */
  public static void link(
      Transition transition, TransactionRecord known, RangeKey number, DocumentId target) {
    TenantId tenant = number.line().tenant();
    List<TransactionItem> items = new ArrayList<>(known.items());
    for (int i = 0; i < items.size(); i++) {
      TransactionItem item = items.get(i);
      if (item.isNumbered() && item.last(tenant).equals(number)) {
        items.set(i, item.withCorrects(target));
        Corrections.add(
            transition,
            tenant,
            target,
            DocumentLink.toTransaction(item.namespace(), known.id(), i),
            1);
      }
    }
    transition.put(
        TransactionRecord.TABLE,
        new TransactionKey(tenant, known.id()),
        known.amended(items, known.ending().reason()));
  }
}
