package io.tidemark.tools.ship;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A store that events are shipped to. It saves a cursor together with the events, so that a
 * restarted shipper can resume. Not thread-safe.
 */
public interface Target extends AutoCloseable {

  /**
   * Reads the cursor.
   *
   * @return an event id, or an empty string if nothing was shipped
   */
  String last() throws IOException;

  /** Reads the cursor without fencing another shipper. */
  default String seen() throws IOException {
    return last();
  }

  /** Returns the scope recorded with the cursor, or an empty string. Valid after {@link #last}. */
  String scope();

  /** Records the scope of the cursor and of the events that follow. */
  void recordScope(String cursor, String scope) throws IOException;

  /**
   * Moves the cursor to the beginning and records a scope, if the target deduplicates events.
   *
   * @return false if it doesn't, in which case nothing was changed
   */
  default boolean rewind(String cursor, String scope) throws IOException {
    return false;
  }

  /** Returns the events stored up to the cursor, or empty if they can't be determined. */
  default Optional<Inventory> inventory(String cursor) throws IOException {
    return Optional.empty();
  }

  /** Reads back the id of each cluster's newest stored event; empty if that is impossible. */
  default Optional<List<String>> newestOfEachCluster() throws IOException {
    return inventory("").map(Inventory::newestOfEachCluster);
  }

  /**
   * Stores events atomically. Without events, it only moves the cursor.
   *
   * @param before the expected current cursor
   * @param last the new cursor: the last of these events, or a later one that this key can't read
   * @throws ConcurrentShipperException if they were not stored because another shipper is active
   * @throws IOException if they were not stored for another reason
   */
  void put(String before, List<ShippedEvent> events, String last) throws IOException;

  @Override
  void close() throws IOException;
}
