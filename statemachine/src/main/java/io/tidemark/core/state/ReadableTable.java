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

  /** Like {@link #scan}, but visits only the keys, which spares decoding the records. */
  default void scanKeys(K from, Predicate<? super K> visitor) {
    scan(from, (key, _) -> visitor.test(key));
  }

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

  /**
   * Visits a group of keys in the {@linkplain #scanOrder store's own order}, which no rule may
   * depend on. An encrypted store must sort all keys with hidden text for any other scan, so use
   * this one on refs, transactions, series and leases. An index of deadlines is still visited by
   * time; only the order of equal deadlines is open.
   *
   * @param first a lower bound for the group's keys. A group is a tenant, a namespace, or a range
   *     of deadlines
   * @param from a key of an earlier scan to continue at, which is visited again; null to start with
   *     the first
   */
  default void scanUnordered(
      K first,
      @Nullable K from,
      Predicate<? super K> group,
      BiPredicate<? super K, ? super V> visitor) {
    scanGroup(from == null ? first : from, group, visitor);
  }

  /**
   * Visits a group of keys that differ only in the number at their end, such as one pool's. Every
   * store keeps these in key order, so none has to sort.
   *
   * @param first the group's key with the number 0
   */
  default void scanNumbers(
      K first, Predicate<? super K> group, BiPredicate<? super K, ? super V> visitor) {
    scanUnordered(first, first, group, visitor);
  }

  /** Identifies the order of {@link #scanUnordered}. It is empty for the order of the keys. */
  default String scanOrder() {
    return "";
  }

  /** Returns the number of rows, in constant time. */
  long rows();
}
