package io.tidemark.tools.ship;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Where events are carried to. It keeps what it was given together with how far that goes, so that
 * whoever starts again goes on from there. For one thread.
 */
public interface Target extends AutoCloseable {

  /**
   * How far it got.
   *
   * @return the id of an event; empty for none
   */
  String last() throws IOException;

  /** The same, without disturbing whoever else ships to it. */
  default String seen() throws IOException {
    return last();
  }

  /** The scope that is recorded with the cursor, once {@link #last} has read it; empty for none. */
  String scope();

  /** Records the scope of the cursor and of the events that follow. */
  void recordScope(String cursor, String scope) throws IOException;

  /**
   * Moves the cursor to the beginning and records a scope, if the target can take events again
   * without keeping them twice.
   *
   * @return false if it can't, and nothing was changed
   */
  default boolean rewind(String cursor, String scope) throws IOException {
    return false;
  }

  /** Which events it has up to its cursor; empty if that can't be found out. */
  default Optional<Inventory> inventory(String cursor) throws IOException {
    return Optional.empty();
  }

  /**
   * Keeps events, all or none of them.
   *
   * @param before how far it had got
   * @param last how far it gets by them: their last one, or one behind it that nobody may read here
   * @throws RivalException if they are not kept because somebody else ships, too
   * @throws IOException if they are not kept
   */
  void put(String before, List<ShippedEvent> events, String last) throws IOException;

  @Override
  void close() throws IOException;
}
