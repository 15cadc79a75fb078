package io.tidemark.core.namespace;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;

/**
 * How many numbers of a namespace are reserved for open transactions. This capacity is held back,
 * so that a commit never fails because the sequence is exhausted.
 */
public record ReservedCapacityRecord(long count) {

  /** Where these records are stored. */
  public static final TableId<NamespaceKey, ReservedCapacityRecord> TABLE =
      new TableId<>("promised", 28, FeatureLevel.TRANSACTIONS, 10_000_000);

  public static long count(View view, NamespaceKey namespace) {
    ReservedCapacityRecord stored = view.table(TABLE).get(namespace);
    return stored == null ? 0 : stored.count();
  }

  /** Adjusts the reserved capacity by a positive or negative amount. */
  public static <K extends Comparable<? super K>> void add(
      Transition transition, TableId<K, ReservedCapacityRecord> table, K key, long added) {
    ReservedCapacityRecord stored = transition.view().table(table).get(key);
    long count = (stored == null ? 0 : stored.count()) + added;
    if (count < 0) {
      throw new BrokenInvariantException(
          "fewer numbers of %s are promised than transactions wait for".formatted(key));
    }
    if (count == 0) {
      transition.delete(table, key);
    } else {
      transition.put(table, key, new ReservedCapacityRecord(count));
    }
  }
}
