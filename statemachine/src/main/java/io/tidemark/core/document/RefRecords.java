package io.tidemark.core.document;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.Lines;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.RequestHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes and finds {@link RefRecord}s, and keeps their indexes in step. */
public final class RefRecords {

  private RefRecords() {}

  /** Returns a rejection if the cluster has no room for another document, or null. */
  public static @Nullable Rejected noRoom(Transition transition) {
    return transition.view().table(RefRecord.TABLE).rows() < transition.limits().documents()
        ? null
        : Rejected.of(
            RejectionReason.LIMIT_REACHED,
            "the cluster has reached its limit of documents; "
                + HistoryLimits.advice(transition.view()));
  }

  /** Returns the record unless there is none or it has expired. */
  public static @Nullable RefRecord live(
      View view, NamespaceRecord namespace, RefKey key, long nowMillis) {
    RefRecord stored = view.table(RefRecord.TABLE).get(key);
    return stored == null || namespace.hasExpired(view, stored.boundMillis(), nowMillis)
        ? null
        : stored;
  }

  /** Returns the key of the record that has this value, or null. */
  public static @Nullable RefKey keyOfValue(
      View view, NamespaceRecord namespace, LineKey line, long value) {
    List<RefKey> next = new ArrayList<>(1);
    view.table(RefOfValue.TABLE)
        .scanGroup(
            new RangeKey(line, value),
            key -> key.line().equals(line),
            (_, row) ->
                !next.add(new RefKey(namespace.tenant(), namespace.number(), row.document())));
    return next.stream().filter(key -> stored(view, key).value() <= value).findFirst().orElse(null);
  }

  /** Returns a record that an index points to. */
  public static RefRecord stored(View view, RefKey key) {
    RefRecord stored = view.table(RefRecord.TABLE).get(key);
    if (stored == null) {
      throw new BrokenInvariantException(
          "document %s is in an index, but is missing".formatted(key));
    }
    return stored;
  }

  /** Returns the key for a document without a ref. No ref has the same hash. */
  public static RefKey keyWithoutRef(NamespaceRecord namespace, LineKey line, long value) {
    return new RefKey(
        namespace.tenant(),
        namespace.number(),
        RequestHash.of(
            List.of(
                Long.toString(line.namespaceNumber()),
                line.label().value(),
                Long.toString(value))));
  }

  /**
   * Stores a new document, in place of an expired one with the same ref. If it has a serial number,
   * it keeps that place in the order of issue. Returns what was stored.
   */
  public static RefRecord add(
      Transition transition, NamespaceRecord namespace, RefKey key, RefRecord record) {
    if (transition.view().table(RefRecord.TABLE).get(key) != null) {
      delete(transition, namespace, key);
    }
    DocumentLink link = DocumentLink.toRef(namespace.name(), key.ref());
    Corrections.add(
        transition, key.tenant(), record.details().corrects(), link, record.entry().count());
    long serial = record.entry().serial();
    if (serial == DocumentIndex.NO_SERIAL) {
      serial = DocumentIndex.append(transition, namespace, link);
    } else {
      transition.put(DocumentIndex.IN_ORDER, DocumentIndex.keyOf(namespace, serial), link);
    }
    RefRecord added =
        serial == DocumentIndex.NO_SERIAL
            ? record
            : record.withEntry(record.entry().withSerial(serial));
    transition.put(RefRecord.TABLE, key, added);
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null) {
      RangeKey last = lastValue(transition.view(), namespace, rule, added);
      if (transition.view().table(RefOfValue.TABLE).get(last) != null) {
        throw new BrokenInvariantException(
            "%s was reserved, but a document has it already".formatted(last));
      }
      transition.put(RefOfValue.TABLE, last, new RefOfValue(key.ref()));
    }
    return added;
  }

  /**
   * Cancels a document for good, and records its values as a gap. An earlier cancellation keeps its
   * time and reason. Returns what was stored.
   */
  public static RefRecord cancel(
      Transition transition, NamespaceRecord namespace, RefKey key, String reason, String by) {
    RefRecord known = stored(transition.view(), key);
    if (known.isCancelled()) {
      return confirmCancellation(transition, namespace, key);
    }
    long millis = transition.replicatedTimeMillis();
    if (transition.featureLevel() >= FeatureLevel.IMPORT_OVERWRITES) {
      // Only a cancellation that came with an import has the time of its document.
      millis = Math.max(millis, known.boundMillis() + 1);
    }
    return cancelAt(transition, namespace, key, reason, new Cancellation(millis, by));
  }

  /** Cancels a document that this command has imported. An overwrite can reverse that. */
  public static void cancelWithImport(
      Transition transition, NamespaceRecord namespace, RefKey key, String reason, String by) {
    cancelAt(
        transition,
        namespace,
        key,
        reason,
        new Cancellation(transition.replicatedTimeMillis(), by));
  }

  /** Makes the cancellation of a cancelled document final. Returns what is stored. */
  public static RefRecord confirmCancellation(
      Transition transition, NamespaceRecord namespace, RefKey key) {
    RefRecord known = stored(transition.view(), key);
    if (transition.featureLevel() < FeatureLevel.CONFIRMED_CANCELLATIONS
        || namespace.rule().sequence() == null) {
      return known;
    }
    RegisterEntry entry = known.entry();
    Cancellation when =
        entry.cancellation() != null
            ? entry.cancellation()
            : cancellationOfGap(
                transition.view(),
                new RangeKey(lineOf(transition.view(), namespace, known), known.value()));
    if (when == null || !when.isReversible(known.boundMillis(), entry.by())) {
      return known;
    }
    RefRecord confirmed =
        known.withEntry(
            entry.cancelled(
                Objects.requireNonNull(entry.cancelReason()),
                new Cancellation(when.millis(), when.by(), true)));
    transition.put(RefRecord.TABLE, key, confirmed);
    return confirmed;
  }

  /** Returns a cancellation below feature level 7, which only the gap recorded, or null. */
  public static @Nullable Cancellation cancellationOfGap(View view, RangeKey first) {
    GapRecord gap = view.table(GapRecord.TABLE).get(first);
    return gap == null ? null : new Cancellation(gap.timeMillis(), gap.by());
  }

  /** Reverses the cancellation of a sequence's document, and deletes its gap. */
  public static void reinstate(Transition transition, NamespaceRecord namespace, RefKey key) {
    RefRecord known = stored(transition.view(), key);
    transition.put(RefRecord.TABLE, key, known.withEntry(known.entry().reinstated()));
    transition.delete(
        GapRecord.TABLE, new RangeKey(lineOf(transition.view(), namespace, known), known.value()));
  }

  private static RefRecord cancelAt(
      Transition transition,
      NamespaceRecord namespace,
      RefKey key,
      String reason,
      Cancellation cancellation) {
    RefRecord known = stored(transition.view(), key);
    Cancellation when = transition.featureLevel() < FeatureLevel.CANCEL_BY_ID ? null : cancellation;
    RefRecord cancelled = known.withEntry(known.entry().cancelled(reason, when));
    transition.put(RefRecord.TABLE, key, cancelled);
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null) {
      transition.put(
          GapRecord.TABLE,
          new RangeKey(lineOf(transition.view(), namespace, known), known.value()),
          new GapRecord(
              known.range(rule).end(),
              GapRecord.Cause.CANCELLED,
              reason,
              transition.replicatedTimeMillis(),
              cancellation.by(),
              known.entry().transaction(),
              known.details()));
    }
    return cancelled;
  }

  /**
   * Deletes a document, which frees its ref. Its values stay below the mark, so they are never
   * issued again.
   */
  public static void delete(Transition transition, NamespaceRecord namespace, RefKey key) {
    RefRecord known = stored(transition.view(), key);
    SequenceRule rule = namespace.rule().sequence();
    if (rule != null) {
      transition.delete(RefOfValue.TABLE, lastValue(transition.view(), namespace, rule, known));
    }
    DocumentIndex.remove(
        transition,
        namespace,
        known.entry().serial(),
        rule == null ? List.of(known.entry().id()) : List.of());
    Corrections.remove(
        transition,
        key.tenant(),
        known.details().corrects(),
        DocumentLink.toRef(namespace.name(), key.ref()));
    transition.delete(RefRecord.TABLE, key, known);
  }

  /**
   * Gives one value of a batch a record of its own, so that it can change alone, and returns its
   * key. Where serial numbers order the documents, all parts but the first move to the end.
   */
  public static RefKey isolate(
      Transition transition, NamespaceRecord namespace, RefKey key, long value) {
    RefRecord known = stored(transition.view(), key);
    if (known.entry().count() == 1) {
      return key;
    }
    IdRange all = known.range(namespace.sequenceAt(namespace.templateVersion()));
    LineKey line = lineOf(transition.view(), namespace, known);
    delete(transition, namespace, key);
    long first = all.first();
    long serial = known.entry().serial();
    for (long end : List.of(value, value + all.step(), all.end())) {
      if (first < end) {
        RefRecord part = known.part(new IdRange(first, end, all.step()));
        add(
            transition,
            namespace,
            keyWithoutRef(namespace, line, first),
            part.withEntry(part.entry().withSerial(serial)));
        serial = DocumentIndex.NO_SERIAL;
      }
      first = end;
    }
    return keyWithoutRef(namespace, line, value);
  }

  /**
   * Changes the document of a sequence.
   *
   * @param ref a ref that no other document has; empty to keep the key
   * @param reason ignored unless the document is cancelled
   */
  public static void amend(
      Transition transition,
      NamespaceRecord namespace,
      RefKey key,
      String ref,
      DocumentDetails details,
      String reason) {
    RefRecord known = stored(transition.view(), key);
    delete(transition, namespace, key);
    add(
        transition,
        namespace,
        ref.isEmpty() ? key : RefKey.of(namespace, ref),
        known.amended(ref.isEmpty() ? known.ref() : ref, details, reason));
    GapRecord.amend(
        transition,
        new RangeKey(lineOf(transition.view(), namespace, known), known.value()),
        reason,
        details);
  }

  private static RangeKey lastValue(
      View view, NamespaceRecord namespace, SequenceRule rule, RefRecord record) {
    return new RangeKey(lineOf(view, namespace, record), record.range(rule).end() - rule.step());
  }

  private static LineKey lineOf(View view, NamespaceRecord namespace, RefRecord record) {
    LineKey line = Lines.key(view, namespace, record.details().series(), record.label());
    if (line == null) {
      throw new BrokenInvariantException(
          "a series of %s has a document, but is missing".formatted(namespace.name()));
    }
    return line;
  }
}
