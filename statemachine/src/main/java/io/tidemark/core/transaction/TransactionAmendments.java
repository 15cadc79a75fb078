package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.ClosedBooks;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes a transaction that has documents, on behalf of a command on the register. */
public final class TransactionAmendments {

  private TransactionAmendments() {}

  /** Returns a rejection if one of the transaction's documents is in closed books, or null. */
  public static @Nullable Rejected closed(View view, TenantId tenant, TransactionRecord known) {
    for (TransactionItem item : known.items()) {
      NamespaceRecord namespace =
          view.table(NamespaceRecord.TABLE).get(new NamespaceKey(tenant, item.namespace()));
      if (namespace != null
          && namespace.rule().closing().hasDate()
          && item.isAssigned()
          && isClosed(view, namespace, known, item)) {
        return ClosedBooks.rejection(namespace);
      }
    }
    return null;
  }

  private static boolean isClosed(
      View view, NamespaceRecord namespace, TransactionRecord known, TransactionItem item) {
    TransactionItem.Numbers numbers = item.numbers();
    RefKey key =
        item.isNumbered()
            ? RefRecords.keyOfValue(
                view, namespace, item.line(namespace.tenant()), numbers.range().first())
            : null;
    if (key == null) {
      return ClosedBooks.covers(
          namespace.rule(), numbers.label(), numbers.details(), known.committed().millis());
    }
    // An imported document has its own record, to which an update may have added the date.
    RefRecord own = RefRecords.stored(view, key);
    return ClosedBooks.covers(namespace.rule(), own.label(), own.details(), own.boundMillis());
  }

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

  /** States the date of the item with only this number, if a transaction has it, and of its gap. */
  public static void stateDate(Transition transition, RangeKey number, String date) {
    TransactionRecord known =
        TransactionOfValues.of(transition.view(), number.line(), number.first());
    if (known == null) {
      return;
    }
    TenantId tenant = number.line().tenant();
    List<TransactionItem> items = new ArrayList<>(known.items());
    items.replaceAll(item ->
        item.isNumbered() && item.last(tenant).equals(number)
            ? item.withDetails(item.numbers().details().withStatedDate(date))
            : item);
    transition.put(
        TransactionRecord.TABLE,
        new TransactionKey(tenant, known.id()),
        known.amended(items, known.ending().reason()));
    GapRecord gap = transition.view().table(GapRecord.TABLE).get(number);
    if (gap != null) {
      GapRecord.amend(transition, number, gap.reason(), gap.details().withStatedDate(date));
    }
  }

  /** Records what the item with only this number corrects. */
  public static void link(
      Transition transition, TransactionRecord known, RangeKey number, DocumentId target) {
    TenantId tenant = number.line().tenant();
    List<TransactionItem> items = new ArrayList<>(known.items());
    for (int i = 0; i < items.size(); i++) {
      TransactionItem item = items.get(i);
      if (item.isNumbered() && item.last(tenant).equals(number)) {
        items.set(i, item.withDetails(item.numbers().details().withCorrects(target)));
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
