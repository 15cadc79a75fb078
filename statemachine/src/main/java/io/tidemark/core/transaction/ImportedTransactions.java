package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.transaction.TransactionRecord.Opening;
import io.tidemark.core.transaction.TransactionRecord.Origin;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Records the transactions that imported rows name, so that a retry gets no second number. Each
 * imported value is an item of its own.
 *
 * <p>A transaction is cancelled if all its documents were imported as cancelled, and otherwise
 * committed. Rows arrive in any order and in any number of commands, so an issued row corrects a
 * cancellation that earlier rows implied, unless a client has cancelled the transaction too.
 */
public final class ImportedTransactions {

  /** Bounds the size of a transaction's row. */
  private static final int ITEMS_MAX = 1_000;

  /** The reason that marks a cancellation as implied by rows. It is stored, so it can't change. */
  private static final String IMPLIED_REASON = "its documents were imported as cancelled";

  private ImportedTransactions() {}

  /** Returns why an import can't add a value to the transaction, or null if it can. */
  public static @Nullable String obstacle(
      View view, TransactionKey key, NamespaceName namespace, boolean cancelled, int featureLevel) {
    TransactionRecord known = view.table(TransactionRecord.TABLE).get(key);
    if (known == null) {
      return null;
    }
    TransactionState state = known.stateAt(AgeRecord.servedMillis(view));
    boolean accepts =
        switch (state) {
          case UNKNOWN -> true;
          case EXPIRED -> known.saga().isEmpty() || !isBeingUndone(view, key, known);
          case COMMITTED -> mayGrow(known, namespace);
          case CANCELLED ->
              featureLevel >= FeatureLevel.CANCELLED_IMPORTS
                  && mayGrow(known, namespace)
                  && (cancelled || isCancelledByImport(known));
          case OPEN, VOIDED -> false;
        };
    return accepts
        ? null
        : "%s is %s here, without this number"
            .formatted(key.id(), state.name().toLowerCase(Locale.ROOT));
  }

  private static boolean mayGrow(TransactionRecord known, NamespaceName namespace) {
    return known.opening().origin() == Origin.IMPORTED
        && known.items().size() < ITEMS_MAX
        && !hasAllItsNumbersEarly(known, namespace);
  }

  /** A caller may give the same reason, and early IDs are cancelled only through this record. */
  private static boolean isCancelledByImport(TransactionRecord known) {
    return known.ending().reason().equals(IMPLIED_REASON)
        && !known.ending().confirmed()
        && known.items().stream().noneMatch(TransactionItem::early);
  }

  /** Such a transaction was settled by another row, and can't have had a further number here. */
  private static boolean hasAllItsNumbersEarly(TransactionRecord known, NamespaceName namespace) {
    List<TransactionItem> items =
        known.items().stream().filter(item -> item.namespace().equals(namespace)).toList();
    return items.stream().anyMatch(TransactionItem::early)
        && items.stream().allMatch(TransactionItem::isAssigned);
  }

  private static boolean isBeingUndone(View view, TransactionKey key, TransactionRecord known) {
    return !CompensationRules.callsOf(view, key.tenant(), known.saga()).isEmpty();
  }

  /** Commits a transaction that was open in a backup, with the IDs that it had then. */
  public static TransactionRecord settle(
      Transition transition, Envelope envelope, TransactionKey key, TransactionRecord unknown) {
    TransactionItems items = new TransactionItems(transition, envelope, key);
    for (TransactionItem item : unknown.items()) {
      if (item.isAssigned()) {
        items.commit(
            unknown,
            item,
            new TransactionCommand.Place(item.numbers().label(), item.numbers().period()));
      } else {
        items.list().add(item);
      }
    }
    return commit(transition, envelope, key, unknown.withOrigin(Origin.IMPORTED), items.list());
  }

  /** Adds a value to a transaction that has no {@link #obstacle}. */
  public static void add(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionItem numbered,
      boolean cancelled) {
    TransactionRecord known = TransactionEnds.current(transition, key);
    if (known != null && isFormerAttempt(known, numbered)) {
      // The original cluster has run its compensations, so they are dropped as in a commit.
      TransactionEnds.release(transition, key, known, GapRecord.Cause.EXPIRED, "", "");
      TransactionEnds.delete(
          transition, key, commit(transition, envelope, key, known, known.items()));
      known = null;
    } else if (known != null && known.state() == TransactionState.EXPIRED) {
      TransactionEnds.delete(transition, key, known);
      known = null;
    }
    if (known == null) {
      known =
          new TransactionRecord(
              key.id(),
              TransactionState.UNKNOWN,
              List.of(),
              new Opening("", transition.replicatedTimeMillis(), Origin.IMPORTED),
              TransactionRecord.NEVER_MILLIS,
              Ending.pending(envelope.principal()),
              "",
              List.of());
      TransactionEnds.put(transition, key, known);
    }
    if (known.state() == TransactionState.UNKNOWN) {
      known = settle(transition, envelope, key, known);
    }
    TransactionRecord grown =
        commit(
            transition,
            envelope,
            key,
            known,
            including(known.items(), TransactionItems.index(transition, key, numbered)));
    if (!cancelled || transition.featureLevel() < FeatureLevel.CANCELLED_IMPORTS) {
      return;
    }
    boolean isFirst = known.items().stream().noneMatch(TransactionItem::isAssigned);
    if (isFirst || known.state() == TransactionState.CANCELLED) {
      String by = known.ending().by();
      String reason = isFirst ? IMPLIED_REASON : known.ending().reason();
      TransactionRecord replaced =
          TransactionEnds.replace(
              transition, key, grown, TransactionState.CANCELLED, grown.items(), reason, by);
      if (known.ending().confirmed()) {
        transition.put(TransactionRecord.TABLE, key, replaced.confirmed());
      }
    }
  }

  /** Makes the cancellation of a cancelled transaction final. Returns what is stored. */
  static TransactionRecord confirmCancellation(
      Transition transition, Envelope envelope, TransactionKey key, TransactionRecord known) {
    if (transition.featureLevel() < FeatureLevel.CONFIRMED_CANCELLATIONS
        || !isCancelledByImport(known)) {
      return known;
    }
    cancelRefs(transition, envelope, key, known, IMPLIED_REASON);
    TransactionRecord confirmed = known.confirmed();
    transition.put(TransactionRecord.TABLE, key, confirmed);
    return confirmed;
  }

  /**
   * Returns whether a transaction that was open in a backup waited for no such number. Then it
   * expired after the backup and was opened again, so its early numbers belong to no document.
   */
  private static boolean isFormerAttempt(TransactionRecord known, TransactionItem numbered) {
    return known.state() == TransactionState.UNKNOWN
        && known.items().stream()
            .noneMatch(item -> !item.isAssigned() && item.namespace().equals(numbered.namespace()));
  }

  /**
   * Puts the item in the place of a number that was still missing. No other item changes its index.
   */
  private static List<TransactionItem> including(
      List<TransactionItem> before, TransactionItem numbered) {
    List<TransactionItem> items = new ArrayList<>(before);
    for (int i = 0; i < items.size(); i++) {
      TransactionItem item = items.get(i);
      if (!item.isAssigned() && item.namespace().equals(numbered.namespace())) {
        if (item.count() == 1) {
          items.set(i, numbered);
          return items;
        }
        items.set(i, item.withCount(item.count() - 1));
        break;
      }
    }
    items.add(numbered);
    return items;
  }

  private static TransactionRecord commit(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      List<TransactionItem> items) {
    return TransactionEnds.replace(
        transition, key, known, TransactionState.COMMITTED, items, "", envelope.principal());
  }

  /** Returns false if the number has a transaction that was cancelled other than by its rows. */
  public static boolean mayReinstate(View view, RangeKey number) {
    TransactionRecord known = TransactionOfValues.of(view, number.line(), number.first());
    return known == null
        || known.state() != TransactionState.CANCELLED
        || isCancelledByImport(known);
  }

  /** Reverses the implied cancellation of a number's transaction, if there is one. */
  public static void reinstate(Transition transition, Envelope envelope, RangeKey number) {
    TransactionRecord known =
        TransactionOfValues.of(transition.view(), number.line(), number.first());
    if (known != null && known.state() == TransactionState.CANCELLED) {
      commit(
          transition,
          envelope,
          new TransactionKey(envelope.tenant(), known.id()),
          known,
          known.items());
    }
  }

  /** Cancels the imported documents of a transaction, so that their refs show it too. */
  static void cancelRefs(
      Transition transition,
      Envelope envelope,
      TransactionKey key,
      TransactionRecord known,
      String reason) {
    if (known.opening().origin() != Origin.IMPORTED) {
      return;
    }
    for (TransactionItem item : known.items()) {
      NamespaceRecord namespace = TransactionItems.namespaceOf(transition, key, item);
      long value = item.numbers().range().first();
      RefKey ref =
          item.isNumbered()
              ? RefRecords.keyOfValue(transition.view(), namespace, item.line(key.tenant()), value)
              : null;
      if (ref != null) {
        RefRecords.cancel(transition, namespace, ref, reason, envelope.principal());
      }
    }
  }
}
