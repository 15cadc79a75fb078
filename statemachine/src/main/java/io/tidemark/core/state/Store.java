package io.tidemark.core.state;

import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The storage of the replicated state.
 *
 * <ol>
 *   <li>Atomic: a write transaction takes effect completely or, if its function throws, not at all.
 *   <li>Isolated: a view is a snapshot of one commit, and writers run one at a time.
 *   <li>Not durable: the store is a cache, rebuilt from the snapshot and the log at every start.
 * </ol>
 *
 * <p>Thread-safe. Views and tables must not escape the function that receives them.
 */
public interface Store extends AutoCloseable {

  /** Runs a query on the last committed state. Never waits for a writer. */
  <R> R read(Function<? super View, R> query);

  /** Runs a change as one transaction. An exception aborts the transaction and propagates. */
  <R> R write(Function<? super Tables, R> change);

  /** Runs a change as one transaction. */
  default void writeOnly(Consumer<? super Tables> change) {
    write(tables -> {
      change.accept(tables);
      return true;
    });
  }

  /**
   * Releases the store. Waits for running transactions; later ones fail with {@link
   * IllegalStateException}.
   */
  @Override
  void close();
}
