package io.tidemark.node.log;

import io.tidemark.core.command.Entry;
import java.util.concurrent.CompletableFuture;

/**
 * The part of the {@link ReplicatedLog} that a {@link Proposer} needs. Thread-safe; never blocks.
 */
public interface LogWriter {

  /**
   * Submits an entry. Every call creates a new log entry, even with an equal argument: there is no
   * deduplication and no hidden retry.
   *
   * @param timeoutMillis shortly after this, the result is {@link Submission.Unknown}; the entry
   *     may still be committed later
   * @return always completes normally
   */
  CompletableFuture<Submission> submit(Entry entry, long timeoutMillis);

  /** Returns whether replies wait for the archive, long after their entries are committed. */
  default boolean holdsReplies() {
    return false;
  }
}
