package io.tidemark.store;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The history changes that are held back while RocksDB writes a checkpoint. It keeps every
 * generation of a row, because readers may still use earlier ones. One thread writes, and any may
 * read.
 */
final class Overlay {

  /** The approximate heap size of a change, apart from its key and value. */
  private static final int CHANGE_OVERHEAD_BYTES = 120;

  private final NavigableMap<byte[], Change> changes =
      new ConcurrentSkipListMap<>(Arrays::compareUnsigned);
  private long sizeBytes;

  private static final class Change {
    final long generation;
    final byte[] value;
    final @Nullable Change previous;

    Change(long generation, byte[] value, @Nullable Change previous) {
      this.generation = generation;
      this.value = value;
      this.previous = previous;
    }
  }

  void add(long generation, Map<byte[], byte[]> added) {
    added.forEach((key, value) -> {
      changes.put(key, new Change(generation, value, changes.get(key)));
      sizeBytes += key.length + value.length + CHANGE_OVERHEAD_BYTES;
    });
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /**
   * Returns the value in a generation, {@link RocksDatabase#DELETED}, or null if it is unchanged.
   */
  byte @Nullable [] get(byte[] key, long generation) {
    return valueIn(changes.get(key), generation);
  }

  /** Returns the first key from {@code from} on that was changed up to a generation, or null. */
  byte @Nullable [] firstKey(byte[] from, boolean inclusive, long generation) {
    for (Map.Entry<byte[], Change> change : changes.tailMap(from, inclusive).entrySet()) {
      if (valueIn(change.getValue(), generation) != null) {
        return change.getKey();
      }
    }
    return null;
  }

  /** Returns the latest change of each row, in key order. */
  Map<byte[], byte[]> latest() {
    Map<byte[], byte[]> latest = new TreeMap<>(Arrays::compareUnsigned);
    changes.forEach((key, change) -> latest.put(key, change.value));
    return latest;
  }

  private static byte @Nullable [] valueIn(@Nullable Change latest, long generation) {
    Change change = latest;
    while (change != null && change.generation > generation) {
      change = change.previous;
    }
    return change == null ? null : change.value;
  }
}
