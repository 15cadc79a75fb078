package io.tidemark.store;

import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.Table;
import io.tidemark.encoding.TableEncoding;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One of the {@link ScratchTables}. Like a real store, it fails on a row that can't be encoded. */
final class ScratchTable<K extends Comparable<? super K>, V> implements Table<K, V> {

  private final ReadableTable<K, V> base;
  private final TableEncoding<K, V> encoding;
  private final NavigableMap<K, V> written = new TreeMap<>();

  /** The keys of the base's rows that were replaced or deleted. */
  private final Set<K> hidden = new HashSet<>();

  ScratchTable(ReadableTable<K, V> base, TableEncoding<K, V> encoding) {
    this.base = base;
    this.encoding = encoding;
  }

  @Override
  public @Nullable V get(K key) {
    V value = written.get(key);
    return value != null || hidden.contains(key) ? value : base.get(key);
  }

  @Override
  public void put(K key, V value) {
    delete(key);
    written.put(
        encoding.decodeKey(encoding.encodeKey(key)), encoding.decode(encoding.encode(value)));
  }

  @Override
  public void delete(K key) {
    if (written.remove(key) == null && base.get(key) != null) {
      hidden.add(key);
    }
  }

  @Override
  public long rows() {
    return base.rows() - hidden.size() + written.size();
  }

  @Override
  public void scan(K from, BiPredicate<? super K, ? super V> visitor) {
    merge(rows -> base.scan(from, rows), written.tailMap(from), _ -> true, visitor);
  }

  @Override
  public void scanAll(BiPredicate<? super K, ? super V> visitor) {
    merge(base::scanAll, written, _ -> true, visitor);
  }

  @Override
  public void scanUnordered(
      K first,
      @Nullable K from,
      Predicate<? super K> group,
      BiPredicate<? super K, ? super V> visitor) {
    merge(
        rows -> base.scanUnordered(first, from, group, rows),
        written.tailMap(from == null ? first : from),
        group,
        visitor);
  }

  @Override
  public String scanOrder() {
    return base.scanOrder();
  }

  /** Visits the rows of a scan of the base, each after the written rows with lower keys. */
  private void merge(
      Consumer<BiPredicate<K, V>> baseScan,
      Map<K, V> writtenRows,
      Predicate<? super K> group,
      BiPredicate<? super K, ? super V> visitor) {
    Deque<Map.Entry<K, V>> pending = new ArrayDeque<>();
    writtenRows.entrySet().stream()
        .takeWhile(row -> group.test(row.getKey()))
        .forEach(pending::add);
    boolean[] wanted = {true};
    baseScan.accept((key, value) -> {
      wanted[0] =
          visitWhile(pending, other -> other.compareTo(key) <= 0, visitor)
              && (hidden.contains(key) || visitor.test(key, value));
      return wanted[0];
    });
    if (wanted[0]) {
      visitWhile(pending, _ -> true, visitor);
    }
  }

  /** Visits and removes the first rows while they are due. Returns whether to go on. */
  private boolean visitWhile(
      Deque<Map.Entry<K, V>> rows, Predicate<K> due, BiPredicate<? super K, ? super V> visitor) {
    while (!rows.isEmpty() && due.test(rows.getFirst().getKey())) {
      Map.Entry<K, V> row = rows.removeFirst();
      if (!visitor.test(row.getKey(), row.getValue())) {
        return false;
      }
    }
    return true;
  }
}
