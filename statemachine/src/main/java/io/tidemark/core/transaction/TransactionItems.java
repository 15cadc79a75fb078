package io.tidemark.core.transaction;

import io.tidemark.core.command.Envelope;
import io.tidemark.core.command.Outcome;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.IdempotentCommand;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineCommand;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.LineRules;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.ReservedCapacity;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.NamespaceRules;
import io.tidemark.core.namespace.RefHold;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionCommand.Place;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionItem.Numbers;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.DocumentId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reserves capacity for a transaction's items, and assigns their IDs. Used for one command. */
final class TransactionItems {

  private final Transition transition;
  private final Envelope envelope;
  private final TransactionKey key;
  private final List<TransactionItem> items = new ArrayList<>();

  TransactionItems(Transition transition, Envelope envelope, TransactionKey key) {
    this.transition = transition;
    this.envelope = envelope;
    this.key = key;
  }

  /** Returns the items that were opened or committed so far. */
  List<TransactionItem> list() {
    return items;
  }

  /** Adds an item of a new transaction. Returns a rejection, or null. */
  @Nullable Rejected open(Wanted wanted) {
    NamespaceRecord namespace = NamespaceRules.live(transition, key.tenant(), wanted.namespace());
    if (namespace == null) {
      return NamespaceRules.notFound(wanted.namespace());
    }
    Rejected held = RefHold.of(transition.view()).refusal(namespace);
    if (held != null) {
      return held;
    }
    TransactionItem item = TransactionItem.of(namespace, wanted);
    Place place = wanted.place();
    DocumentId corrects = place.details().corrects();
    Rejected refusal =
        Corrections.refusalOfNew(transition.view(), key.tenant(), corrects, item.count());
    if (refusal != null) {
      return refusal;
    }
    Corrections.add(transition, key.tenant(), corrects, linkToNext(item), item.count());
    if (namespace.rule().sequence() == null
        && transition.featureLevel() >= FeatureLevel.EXTENDED_ITEMS) {
      return openGenerated(namespace, item, place);
    }
    LineCommand.ReserveRange reservation = reservation(namespace, item, place);
    if (!wanted.early()) {
      items.add(item);
      return ReservedCapacity.reserve(transition, namespace, reservation);
    }
    refusal = number(item, LineRules.reserveForOne(transition, envelope, reservation));
    if (refusal == null) {
      GapRules.explain(
          transition, key, items.getLast(), GapRecord.Cause.OPEN, "", envelope.principal());
    }
    return refusal;
  }

  private @Nullable Rejected openGenerated(
      NamespaceRecord namespace, TransactionItem item, Place place) {
    if (item.count() > IdempotentCommand.KeepIds.IDS_MAX
        || !place.details().withCorrects(null).equals(DocumentDetails.NONE)) {
      return Rejected.of(
          RejectionReason.BAD_COMMAND,
          "namespace %s is not a sequence, so an item has at most %d IDs, and no series or date"
              .formatted(namespace.name(), IdempotentCommand.KeepIds.IDS_MAX));
    }
    if (item.early()) {
      return assign(namespace, item, place.ids());
    }
    // Nothing can run out, but reserved capacity keeps the namespace from being deleted.
    Lines.adjustReservedCapacity(transition, namespace.key(), namespace.number(), "", item.count());
    items.add(item);
    return null;
  }

  /** Adds an item of a transaction that commits, with its IDs. Returns a rejection, or null. */
  @Nullable Rejected commit(TransactionRecord known, TransactionItem item, Place place) {
    if (item.isAssigned()) {
      if (item.isNumbered()) {
        GapRules.close(transition, key, item);
      }
      items.add(item);
    } else {
      Rejected refusal = assignFromCapacity(known, item, place);
      if (refusal != null) {
        return refusal;
      }
    }
    TransactionItem assigned = items.removeLast();
    DocumentLink link = linkToNext(item);
    items.add(
        assigned.withSerial(
            DocumentIndex.append(transition, namespaceOf(transition, key, item), link)));
    return null;
  }

  private @Nullable Rejected assignFromCapacity(
      TransactionRecord known, TransactionItem item, Place place) {
    NamespaceRecord namespace = NamespaceRules.live(transition, key.tenant(), item.namespace());
    if (namespace == null || namespace.number() != item.namespaceNumber()) {
      return NamespaceRules.notFound(item.namespace());
    }
    if (known.state() == TransactionState.OPEN) {
      releaseCapacity(transition, key, item);
    }
    if (namespace.rule().sequence() == null) {
      return assign(namespace, item, place.ids());
    }
    Numbers numbers = item.numbers();
    Place effective =
        numbers.details().date().isEmpty()
            ? new Place(
                place.label(),
                place.window(),
                new DocumentDetails(numbers.details().series(), place.details().date())
                    .withCorrects(numbers.details().corrects()),
                false,
                List.of(),
                place.dateEndMillis())
            : new Place(numbers.label(), numbers.period(), numbers.details(), true, List.of());
    return number(
        item,
        LineRules.reserveFromCapacity(
            transition, envelope, reservation(namespace, item, effective)));
  }

  private @Nullable Rejected number(TransactionItem item, Outcome outcome) {
    if (!(outcome instanceof LineOutcome.RangeReserved reserved)) {
      return (Rejected) outcome;
    }
    items.add(index(transition, key, item.numbered(reserved, transition.cluster().epoch())));
    return null;
  }

  private @Nullable Rejected assign(
      NamespaceRecord namespace, TransactionItem item, List<String> ids) {
    if (ids.size() != item.count()) {
      return Rejected.of(
          RejectionReason.STALE_GENERATION,
          "the transaction or its namespace has changed; retry the request");
    }
    DocumentLink link = linkToNext(item);
    items.add(item.withIds(ids));
    return DocumentIndex.addIds(transition, namespace, ids, link);
  }

  private DocumentLink linkToNext(TransactionItem item) {
    return DocumentLink.toTransaction(item.namespace(), key.id(), items.size());
  }

  /**
   * Removes items from the index of corrections. An item that ends without its numbers gets them
   * from an import, whose documents have their own links.
   *
   * @param kept the items that take their places; empty if the transaction has no documents
   */
  static void unlink(
      Transition transition,
      TransactionKey key,
      List<TransactionItem> items,
      List<TransactionItem> kept) {
    for (int i = 0; i < items.size(); i++) {
      TransactionItem item = items.get(i);
      DocumentId target = item.numbers().details().corrects();
      if (target != null
          && (i >= kept.size()
              || !kept.get(i).isAssigned()
              || !target.equals(kept.get(i).numbers().details().corrects()))) {
        Corrections.remove(
            transition,
            key.tenant(),
            target,
            DocumentLink.toTransaction(item.namespace(), key.id(), i));
      }
    }
  }

  /** Makes a numbered item findable by its values, and returns it. */
  static TransactionItem index(
      Transition transition, TransactionKey key, TransactionItem numbered) {
    transition.put(
        TransactionOfValues.TABLE,
        numbered.last(key.tenant()),
        new TransactionOfValues(numbered.numbers().range().first(), key.id()));
    return numbered;
  }

  static void releaseCapacity(Transition transition, TransactionKey key, TransactionItem item) {
    Lines.adjustReservedCapacity(
        transition,
        new NamespaceKey(key.tenant(), item.namespace()),
        item.namespaceNumber(),
        item.numbers().details().series(),
        -item.count());
  }

  /** Returns the namespace of a stored item. It may be a tombstone. */
  static NamespaceRecord namespaceOf(
      Transition transition, TransactionKey key, TransactionItem item) {
    NamespaceRecord namespace =
        transition
            .view()
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(key.tenant(), item.namespace()));
    if (namespace == null) {
      throw new BrokenInvariantException(
          "namespace %s of transaction %s is missing".formatted(item.namespace(), key));
    }
    return namespace;
  }

  private static LineCommand.ReserveRange reservation(
      NamespaceRecord namespace, TransactionItem item, Place place) {
    return new LineCommand.ReserveRange(
        namespace.name(),
        namespace.generation(),
        place.label(),
        item.count(),
        item.count(),
        place.window(),
        place.dated(),
        place.details(),
        place.dateEndMillis());
  }
}
