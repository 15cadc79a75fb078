package io.tidemark.core.register;

import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.DocumentLink;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecords;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.PeriodLabel;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Visits the stored documents of a namespace, including expired ones. It reads the indexes in
 * chunks, so that the visitor runs outside any table's scan.
 */
record RegisterScan(View view, NamespaceRecord namespace) {

  static final int CHUNK_ROWS = 128;

  /** Scans the {@linkplain DocumentIndex#IN_ORDER order of issue}. */
  void inOrder(Position from, Register.Visitor visitor) {
    RangeKey next = DocumentIndex.keyOf(namespace, from.value());
    while (true) {
      NavigableMap<RangeKey, DocumentLink> links = chunk(DocumentIndex.IN_ORDER, next, null);
      for (Map.Entry<RangeKey, DocumentLink> link : links.entrySet()) {
        if (!visitor.visit(
            positionOf(link.getKey()), Register.resolve(view, namespace, link.getValue()))) {
          return;
        }
      }
      if (links.size() < CHUNK_ROWS) {
        return;
      }
      next = after(links.lastKey());
    }
  }

  /**
   * Merges the values that refs and transactions have on the lines of one counter. An imported
   * value can have both, and then the ref's record counts.
   *
   * @param lineNumber as in {@link LineKey}
   * @param only the period to stay in; null for all
   */
  void byValue(
      long lineNumber, @Nullable PeriodLabel only, Position from, Register.Visitor visitor) {
    RangeKey next =
        new RangeKey(new LineKey(namespace.tenant(), lineNumber, from.label()), from.value());
    while (true) {
      NavigableMap<RangeKey, RefOfValue> refs = chunk(RefOfValue.TABLE, next, only);
      NavigableMap<RangeKey, TransactionOfValues> transactions =
          chunk(TransactionOfValues.TABLE, next, only);
      // Beyond the end of a full chunk, that table may have more rows.
      Optional<RangeKey> last =
          Stream.<NavigableMap<RangeKey, ?>>of(refs, transactions)
              .filter(rows -> rows.size() == CHUNK_ROWS)
              .map(NavigableMap::lastKey)
              .min(Comparator.naturalOrder());
      NavigableSet<RangeKey> keys = new TreeSet<>(refs.keySet());
      keys.addAll(transactions.keySet());
      for (RangeKey key : last.isEmpty() ? keys : keys.headSet(last.get(), true)) {
        if (!visitor.visit(positionOf(key), document(key, refs.get(key), transactions.get(key)))) {
          return;
        }
      }
      if (last.isEmpty()) {
        return;
      }
      next = after(last.get());
    }
  }

  private @Nullable Document document(
      RangeKey key, @Nullable RefOfValue ref, @Nullable TransactionOfValues values) {
    if (ref != null) {
      RefKey refKey = new RefKey(namespace.tenant(), namespace.number(), ref.document());
      return Document.of(namespace, refKey, RefRecords.stored(view, refKey));
    }
    TransactionRecord transaction =
        Register.transaction(
            view, namespace.tenant(), Objects.requireNonNull(values).transaction());
    return Register.ofTransaction(transaction, key.line(), key.first());
  }

  private <V> NavigableMap<RangeKey, V> chunk(
      TableId<RangeKey, V> table, RangeKey from, @Nullable PeriodLabel only) {
    NavigableMap<RangeKey, V> rows = new TreeMap<>();
    view.table(table)
        .scanGroup(
            from,
            key ->
                key.line().namespaceNumber() == from.line().namespaceNumber()
                    && (only == null || only.equals(key.line().label())),
            (key, row) -> {
              rows.put(key, row);
              return rows.size() < CHUNK_ROWS;
            });
    return rows;
  }

  private static Position positionOf(RangeKey key) {
    return new Position(key.line().label(), key.first());
  }

  private static RangeKey after(RangeKey key) {
    return new RangeKey(key.line(), key.first() + 1);
  }
}
