package io.tidemark.node.recovery.archive;

import io.tidemark.archive.ArchiveKeys;
import io.tidemark.node.support.objectstore.ObjectStore;
import io.tidemark.node.support.objectstore.StoredObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests the parts of {@link ObjectStore}'s contract that some S3 servers break. Methods block. */
final class StoreRequirements {
  private static final Logger LOG = LoggerFactory.getLogger(StoreRequirements.class);

  static final String OVERWRITES =
      "the store overwrites objects despite If-None-Match, so it can't fence a cluster; check the"
          + " bucket's versioning, or use a store with atomic conditional writes";

  /** A store that lists in random order passes once in 40,320 tests. */
  private static final int LISTED_KEYS = 8;

  /** Cloudflare R2 accepts one write per key and second. */
  private static final long SAME_KEY_PAUSE_MILLIS = 1_100;

  @FunctionalInterface
  private interface Write {
    boolean send() throws IOException;
  }

  private StoreRequirements() {}

  /** Returns whether the second of two puts under one key is refused. */
  static boolean refusesOverwrites(ObjectStore store) throws IOException {
    String key = StoreProbe.keyOf(UUID.randomUUID());
    put(store, key, 1);
    boolean overwritten = put(store, key, 2);
    try {
      delete(store, key);
    } catch (IOException e) {
      LOG.debug("{} is left to retention", key, e);
    }
    return !overwritten;
  }

  /**
   * Returns whether a listing starts after a key, and has new objects in order with their sizes.
   */
  static boolean listsInOrder(ObjectStore store) throws IOException {
    String prefix = StoreProbe.keyOf(UUID.randomUUID());
    List<String> keys = IntStream.range(0, LISTED_KEYS).mapToObj(i -> prefix + "-" + i).toList();
    for (String key : keys.reversed()) {
      put(store, key, 1);
    }
    try {
      return store.list(ArchiveKeys.PROBES, keys.getFirst(), LISTED_KEYS - 1).stream()
          .filter(object -> object.size() == 1)
          .map(StoredObject::key)
          .toList()
          .equals(keys.subList(1, LISTED_KEYS));
    } finally {
      for (String key : keys) {
        delete(store, key);
      }
    }
  }

  /** Deletes an object that has just been written. */
  static void delete(ObjectStore store, String key) throws IOException {
    retryOnce(() -> {
      store.delete(key);
      return true;
    });
  }

  private static boolean put(ObjectStore store, String key, int sizeBytes) throws IOException {
    return retryOnce(() -> store.putIfAbsent(key, new byte[sizeBytes]));
  }

  private static boolean retryOnce(Write write) throws IOException {
    try {
      return write.send();
    } catch (IOException e) {
      try {
        Thread.sleep(SAME_KEY_PAUSE_MILLIS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException(e.getMessage());
      }
      return write.send();
    }
  }
}
