package io.tidemark.node.service;

import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Bounds the caches that have an entry for each key, token or namespace in use. */
public final class Caches {

  /** An entry takes about a kilobyte, and a node has up to five such caches. */
  private static final long HEAP_BYTES_PER_ENTRY = 8 << 10;

  /** How many entries each of them may have. */
  public static final int ENTRIES_MAX =
      Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_ENTRY, 10_000, 250_000);

  private static final int EVICTED_ONE_IN = 8;

  private Caches() {}

  /**
   * Evicts random entries until an eighth of the limit is free. Unlike clearing the cache or
   * evicting by age, this keeps most hits when slightly too many entries are used in turn.
   */
  public static void shrink(Map<?, ?> cache, int entriesMax) {
    int kept = entriesMax - entriesMax / EVICTED_ONE_IN;
    while (cache.size() > kept) {
      cache
          .keySet()
          .removeIf(
              _ -> ThreadLocalRandom.current().nextInt(EVICTED_ONE_IN) == 0 && cache.size() > kept);
    }
  }

  /** Adds an entry, and first shrinks the cache if it is full. */
  public static <K, V> void put(Map<K, V> cache, int entriesMax, K key, V value) {
    if (cache.size() >= entriesMax) {
      shrink(cache, entriesMax);
    }
    cache.put(key, value);
  }
}
