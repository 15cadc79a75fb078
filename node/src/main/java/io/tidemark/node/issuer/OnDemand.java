package io.tidemark.node.issuer;

import io.tidemark.core.state.TableId;
import io.tidemark.node.cluster.exchange.IssuerPoll;
import io.tidemark.node.service.Caches;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one table that an issuer has loaded, and the keys that it should load next.
 * Thread-safe; one thread at a time stores rows.
 */
final class OnDemand<K extends Comparable<? super K>, V> {

  private final TableId<K, V> table;
  private final int rowsMax;
  private final Map<K, Optional<V>> loaded = new ConcurrentHashMap<>();
  private final Set<K> missing = ConcurrentHashMap.newKeySet();

  OnDemand(TableId<K, V> table, int rowsMax) {
    this.table = table;
    this.rowsMax = rowsMax;
  }

  /** Returns the row; null if it is absent, or not loaded until the next poll. */
  @Nullable V get(K key) {
    Optional<V> known = loaded.get(key);
    if (known == null && missing.size() < IssuerPoll.MISSING_MAX) {
      missing.add(key);
    }
    return known == null ? null : known.orElse(null);
  }

  /** Returns whether a voter has reported that there is no such row. */
  boolean isAbsent(K key) {
    return Optional.empty().equals(loaded.get(key));
  }

  /** Returns the keys for the next poll. A request for any other fails with a retryable error. */
  Stream<K> missing() {
    return missing.stream().limit(IssuerPoll.MISSING_MAX);
  }

  Stream<K> loaded() {
    return loaded.keySet().stream();
  }

  void store(List<IssuerPoll.Row> rows) {
    if (!rows.isEmpty() && loaded.size() > rowsMax) {
      evict();
    }
    for (IssuerPoll.Row row : rows) {
      K key = row.keyIn(table);
      loaded.put(key, row.valueIn(table));
      missing.remove(key);
    }
  }

  /** Absent rows go first, so that requests for made-up names can't evict the rows in use. */
  private void evict() {
    forgetAbsent();
    Caches.shrink(loaded, rowsMax);
  }

  /** Replaces a row if it is loaded, and returns its key. */
  K update(IssuerPoll.Row row) {
    K key = row.keyIn(table);
    loaded.replace(key, row.valueIn(table));
    return key;
  }

  void forgetAbsent() {
    loaded.values().removeIf(Optional::isEmpty);
  }

  void forgetAbsent(K key) {
    loaded.remove(key, Optional.empty());
  }

  /** Forgets all rows but these. */
  void retain(List<IssuerPoll.Row> rows) {
    loaded
        .keySet()
        .retainAll(rows.stream().map(row -> row.keyIn(table)).collect(Collectors.toSet()));
  }

  void clear() {
    loaded.clear();
  }
}
