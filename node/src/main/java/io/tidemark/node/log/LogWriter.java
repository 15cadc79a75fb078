package io.tidemark.node.log;

import io.tidemark.core.command.Entry;
import java.util.concurrent.CompletableFuture;

/** The part of the {@link ReplicatedLog} that a {@link Proposer} needs. Thread-safe. */
public interface LogWriter {

  /**
   * Submits an entry. Every call creates a new log entry, even with an equal argument: there is no
   * deduplication and no hidden retry.
   *
   * <p>It doesn't wait for the commit, but may block until the local Raft server has accepted the
   * entry. An event loop must therefore use {@link Proposer#proposeAsync}.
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
