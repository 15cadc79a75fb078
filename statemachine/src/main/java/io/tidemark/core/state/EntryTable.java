package io.tidemark.core.state;

import io.tidemark.core.fault.BrokenInvariantException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One table of {@link EntryTables}.
 *
 * <ol>
 *   <li>A row that was read or written is known from then on, and so is that there is none.
 *   <li>Changes are stored at the end, or before a scan that reads more than one row.
 *   <li>Where a scan found its first row, others that begin between find it, too: most only look
 *       whether the earliest of something is due.
 * </ol>
 */
final class EntryTable<K extends Comparable<? super K>, V> implements Table<K, V> {

  /** How many places are known that have no rows. */
  private static final int GAPS_MAX = 8;

  private final Table<K, V> stored;
  private final Map<K, Row> known = new HashMap<>();
  private final List<Row> changed = new ArrayList<>();
  private final List<Gap<K>> gaps = new ArrayList<>();
  private long rows = -1;

  /**
   * Keys without rows.
   *
   * @param from the lowest of them; null for the lowest of all
   * @param next the row behind them; null if there is none
   */
  private record Gap<K extends Comparable<? super K>>(@Nullable K from, @Nullable K next) {

    boolean has(@Nullable K key) {
      return key == null
          ? from == null
          : (from == null || from.compareTo(key) <= 0)
              && (next == null || key.compareTo(next) <= 0);
    }
  }

  /** What a key has; null if it has no row. */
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

  /** Puts the value, and returns the one before; null if there was none. */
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

  private void visit(@Nullable K from, BiPredicate<? super K, ? super V> visitor) {
    K first = first(from);
    if (first == null || !visitor.test(first, present(first))) {
      return;
    }
    store();
    stored.scan(first, (key, value) -> key.equals(first) || visitor.test(key, value));
  }

  /** The first key from a place on that has a row; null if there is none. */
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

  /** Stores what has changed. */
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
