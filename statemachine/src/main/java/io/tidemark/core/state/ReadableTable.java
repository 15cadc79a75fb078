package io.tidemark.core.state;

import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An ordered table as seen by one transaction. Order is the key's natural order, in every adapter.
 *
 * @param <K> key
 * @param <V> immutable value
 */
public interface ReadableTable<K extends Comparable<? super K>, V> {

  /** The value of the key, or null. */
  @Nullable V get(K key);

  /**
   * Visits rows in key order, from the first key that is not below {@code from}, until the visitor
   * answers false or the table ends. The visitor must not write to the table.
   */
  void scan(K from, BiPredicate<? super K, ? super V> visitor);

  /** Visits rows as {@link #scan} does, from the table's first one on. */
  void scanAll(BiPredicate<? super K, ? super V> visitor);

  /**
   * Visits rows as {@link #scan} does, but none behind a group of neighbours, such as the keys that
   * begin with the same tenant.
   *
   * @param first not above any key of the group
   * @param group true for the keys of the group
   */
  default void scanGroup(
      K first, Predicate<? super K> group, BiPredicate<? super K, ? super V> visitor) {
    scan(first, (key, value) -> group.test(key) && visitor.test(key, value));
  }

  /** How many rows the table has. Costs the same, however many there are. */
  long rows();
}
