package io.tidemark.node.recovery.archive;

import io.tidemark.node.support.failure.Causes;
import io.tidemark.node.support.objectstore.ObjectStore;
import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the objects of repeated tests. A name is used again while its object may exist, so no more
 * are left over than tests have run at once. Thread-safe.
 */
final class ProbeNames {
  private static final Logger LOG = LoggerFactory.getLogger(ProbeNames.class);

  private final Queue<UUID> leftovers = new ConcurrentLinkedQueue<>();

  /** Puts an object, and returns its name. Blocks. */
  UUID put(ObjectStore store) throws IOException {
    UUID name = Objects.requireNonNullElseGet(leftovers.poll(), UUID::randomUUID);
    try {
      StoreProbe.put(store, StoreProbe.keyOf(name));
      return name;
    } catch (IOException e) {
      leftovers.add(name); // Perhaps only the response was lost.
      throw e;
    }
  }

  /** Blocks. A failure is only logged, because writing the archive needs no delete. */
  void delete(ObjectStore store, UUID name) {
    String key = StoreProbe.keyOf(name);
    try {
      StoreRequirements.delete(store, key);
    } catch (IOException e) {
      leftovers.add(name);
      LOG.warn("the test object {} could not be deleted: {}", key, Causes.message(e));
    }
  }
}
