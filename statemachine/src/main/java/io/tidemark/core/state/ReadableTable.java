package io.tidemark.core.state;

import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An ordered table as one transaction sees it. All stores use the key's natural order.
 *
 * @param <K> key
 * @param <V> immutable value
 */
public interface ReadableTable<K extends Comparable<? super K>, V> {

  /** Returns the key's value, or null. */
  @Nullable V get(K key);

  /**
   * Visits rows in key order, starting at or after {@code from}, until the visitor returns false or
   * the table ends. The visitor must not write to the table.
   */
  void scan(K from, BiPredicate<? super K, ? super V> visitor);

  /** Visits rows like {@link #scan}, from the start of the table. */
  void scanAll(BiPredicate<? super K, ? super V> visitor);

  /**
   * Visits rows like {@link #scan}, but only within a contiguous group of keys, such as one
   * tenant's.
   *
   * @param first a lower bound for the group's keys
   * @param group true for the keys of the group
   */
  default void scanGroup(
      K first, Predicate<? super K> group, BiPredicate<? super K, ? super V> visitor) {
    scan(first, (key, value) -> group.test(key) && visitor.test(key, value));
  }

  /** Returns the number of rows, in constant time. */
  long rows();
}
