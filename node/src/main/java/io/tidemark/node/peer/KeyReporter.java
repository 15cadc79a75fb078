package io.tidemark.node.peer;

import java.util.concurrent.CompletableFuture;

/** Reports this member's encryption state. Thread-safe; never blocks. */
@FunctionalInterface
public interface KeyReporter {

  /** The reporter of a member that is not serving yet. */
  KeyReporter STARTING =
      _ -> CompletableFuture.failedFuture(new IllegalStateException("the node is starting"));

  /**
   * Returns a report that was made after this call.
   *
   * @param reload whether to read the master keys again first
   */
  CompletableFuture<KeyReport> report(boolean reload);
}
