package io.tidemark.core.state;

import io.tidemark.core.fault.BrokenInvariantException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A write-back cache of one table, part of {@link EntryTables}.
 *
 * <ol>
 *   <li>Every row that is read or written is cached, including the absence of a row.
 *   <li>Changes are flushed when the entry ends, or before a scan that reads the underlying table.
 *   <li>The first row of a scan is cached for all scans that start in the empty key range before
 *       it. Most scans only check whether the earliest item is due.
 * </ol>
 */
final class EntryTable<K extends Comparable<? super K>, V> implements Table<K, V> {

  /** How many empty key ranges are cached. */
  private static final int GAPS_MAX = 8;

  private final Table<K, V> stored;
  private final Map<K, Row> known = new HashMap<>();
  private final List<Row> changed = new ArrayList<>();
  private final List<Gap<K>> gaps = new ArrayList<>();
  private long rows = -1;

  /**
   * A key range without rows.
   *
   * @param from the lowest key; null for the start of the table
   * @param next the key of the first row after the range; null if there is none
   */
  private record Gap<K extends Comparable<? super K>>(@Nullable K from, @Nullable K next) {

    boolean has(@Nullable K key) {
      return key == null
          ? from == null
          : (from == null || from.compareTo(key) <= 0)
              && (next == null || key.compareTo(next) <= 0);
    }
  }

  /** A cached row. Its value is null if the row does not exist. */
  private final class Row {
    final K key;
    @Nullable V value;
    boolean isStored = true;

    Row(K key, @Nullable V value) {
      this.key = key;
      this.value = value;
    }

    void change(@Nullable V next) {
      value = next;
      if (isStored) {
        isStored = false;
        changed.add(this);
      }
    }
  }

  EntryTable(Table<K, V> stored) {
    this.stored = stored;
  }

  @Override
  public @Nullable V get(K key) {
    return row(key).value;
  }

  private Row row(K key) {
    Row row = known.get(key);
    if (row == null) {
      row = new Row(key, stored.get(key));
      known.put(key, row);
    }
    return row;
  }

  @Override
  public void put(K key, V value) {
    exchange(key, value);
  }

  /** Stores the value and returns the previous one, or null. */
  @Nullable V exchange(K key, V value) {
    Row row = row(key);
    V last = row.value;
    if (last == null) {
      rows = rows() + 1;
      gaps.replaceAll(gap -> gap.has(key) ? new Gap<>(gap.from(), key) : gap);
    }
    row.change(value);
    return last;
  }

  @Override
  public void delete(K key) {
    Row row = row(key);
    if (row.value != null) {
      rows = rows() - 1;
      gaps.removeIf(gap -> key.equals(gap.next()));
      row.change(null);
    }
  }

  @Override
  public long rows() {
    if (rows < 0) {
      rows = stored.rows();
    }
    return rows;
  }

  @Override
  public void scan(K from, BiPredicate<? super K, ? super V> visitor) {
    visit(from, visitor);
  }

  @Override
  public void scanAll(BiPredicate<? super K, ? super V> visitor) {
    visit(null, visitor);
  }

  @Override
  public void scanUnordered(
      K first,
      @Nullable K from,
      Predicate<? super K> group,
      BiPredicate<? super K, ? super V> visitor) {
    store();
    stored.scanUnordered(first, from, group, visitor);
  }

  @Override
  public String scanOrder() {
    return stored.scanOrder();
  }

  private void visit(@Nullable K from, BiPredicate<? super K, ? super V> visitor) {
    K first = first(from);
    if (first == null || !visitor.test(first, present(first))) {
      return;
    }
    store();
    stored.scan(first, (key, value) -> key.equals(first) || visitor.test(key, value));
  }

  /** Returns the first key at or after {@code from} that has a row, or null. */
  private @Nullable K first(@Nullable K from) {
    for (Gap<K> gap : gaps) {
      if (gap.has(from)) {
        return gap.next();
      }
    }
    store();
    List<K> found = new ArrayList<>(1);
    BiPredicate<K, V> one =
        (key, value) -> {
          known.put(key, new Row(key, value));
          found.add(key);
          return false;
        };
    if (from == null) {
      stored.scanAll(one);
    } else {
      stored.scan(from, one);
    }
    K next = found.isEmpty() ? null : found.getFirst();
    if (gaps.size() == GAPS_MAX) {
      gaps.removeFirst();
    }
    gaps.add(new Gap<>(from, next));
    return next;
  }

  private V present(K key) {
    V value = get(key);
    if (value == null) {
      throw new BrokenInvariantException("row %s is gone while it is read".formatted(key));
    }
    return value;
  }

  /** Flushes the changes. */
  void store() {
    for (Row row : changed) {
      if (row.value == null) {
        stored.delete(row.key);
      } else {
        stored.put(row.key, row.value);
      }
      row.isStored = true;
    }
    changed.clear();
  }
}
