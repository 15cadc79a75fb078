package io.tidemark.node.service.request;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** A queue that serves its tenants in rotation, and each one's items in order. Not thread-safe. */
public final class TenantRotation<T> {
  private final SequencedMap<Object, SequencedSet<T>> queues = new LinkedHashMap<>();

  public boolean isEmpty() {
    return queues.isEmpty();
  }

  /** Queues an item behind the tenant's others. */
  public void addLast(Object tenant, T item) {
    queueOf(tenant).addLast(item);
  }

  /** Queues an item ahead of the tenant's others. */
  public void addFirst(Object tenant, T item) {
    queueOf(tenant).addFirst(item);
  }

  /** Removes an item, and returns whether it was queued. */
  public boolean remove(Object tenant, T item) {
    SequencedSet<T> queue = queues.get(tenant);
    if (queue == null || !queue.remove(item)) {
      return false;
    }
    if (queue.isEmpty()) {
      queues.remove(tenant);
    }
    return true;
  }

  /** Removes and returns the next item, or null if there is none. */
  public @Nullable T poll() {
    Map.Entry<Object, SequencedSet<T>> next = queues.pollFirstEntry();
    if (next == null) {
      return null;
    }
    T item = next.getValue().removeFirst();
    if (!next.getValue().isEmpty()) {
      queues.putLast(next.getKey(), next.getValue());
    }
    return item;
  }

  private SequencedSet<T> queueOf(Object tenant) {
    return queues.computeIfAbsent(tenant, _ -> new LinkedHashSet<>());
  }
}
