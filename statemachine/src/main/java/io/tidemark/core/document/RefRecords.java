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
import io.tidemark.core.value.RequestHash;
import java.util.ArrayList;
import java.util.List;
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
    return stored == null || namespace.rule().hasExpired(stored.boundMillis(), nowMillis)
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
   * Stores a new document, in place of an expired one with the same ref. Returns what was stored.
   */
  public static RefRecord add(
      Transition transition, NamespaceRecord namespace, RefKey key, RefRecord record) {
    if (transition.view().table(RefRecord.TABLE).get(key) != null) {
      delete(transition, namespace, key);
    }
    long serial =
        DocumentIndex.append(
            transition, namespace, DocumentLink.toRef(namespace.name(), key.ref()));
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

  /** Marks a document as cancelled, and records its values as a gap. Returns what was stored. */
  public static RefRecord cancel(
      Transition transition, NamespaceRecord namespace, RefKey key, String reason, String by) {
    RefRecord known = stored(transition.view(), key);
    if (known.isCancelled()) {
      return known;
    }
    RefRecord cancelled = known.withEntry(known.entry().cancelled(reason));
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
              by,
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
    transition.delete(RefRecord.TABLE, key, known);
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
