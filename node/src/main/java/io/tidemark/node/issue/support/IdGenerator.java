package io.tidemark.node.issue.support;

import io.tidemark.core.namespace.Kind;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.RequestProgress.Wait;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Issues the IDs of one rule. Thread-safe. */
public interface IdGenerator {

  /** Returns the kind of the IDs. */
  Kind kind();

  /**
   * Issues IDs from memory.
   *
   * @param text the buffer for the IDs, after {@link IdText#begin}; its content is undefined unless
   *     the request succeeds
   * @return the buffer or a failure; null if not enough is held, or if the batch needs too much CPU
   *     time for an event loop
   */
  @Nullable Result<IdText> tryIssue(int count, IdText text);

  /**
   * Issues IDs from memory.
   *
   * @return null if not enough is held
   */
  default @Nullable Result<List<String>> tryIssue(int count) {
    IdText text = new IdText();
    return switch (tryIssue(count, text)) {
      case null -> null;
      case Result.Success<IdText> _ -> Result.of(text.ids());
      case Result.Failure<IdText>(var problem) -> Result.failure(problem);
    };
  }

  /**
   * Issues IDs, blocking for a reservation if necessary.
   *
   * @param deadlineNanos on the monotonic clock
   */
  Result<List<String>> issue(int count, long deadlineNanos);

  /**
   * Adds a request to the next reservation without blocking a thread.
   *
   * @return a future that completes on a thread of the log, with a writer of the IDs, or with null
   *     if the caller must fall back to {@link #issue}. Completing it early cancels the request.
   *     Null if the caller must use {@link #issue} right away
   */
  default @Nullable CompletableFuture<@Nullable Consumer<IdText>> join(int count) {
    return null;
  }

  /**
   * Drops the holdings: after this returns, none of their values is issued. They are sealed on a
   * best-effort basis. Does nothing for kinds without holdings of their own.
   */
  default void drop() {}

  /**
   * Returns how many IDs could be issued from memory now; {@link Long#MAX_VALUE} for unbounded
   * kinds.
   */
  default long remaining() {
    return Long.MAX_VALUE;
  }

  /** Returns the first time that the IDs can't represent, in Unix milliseconds. */
  default long endMillis() {
    return Long.MAX_VALUE;
  }

  /** Returns what a request waits for if it isn't served from memory. */
  default Wait waitsFor() {
    return Wait.RESERVATION;
  }

  /** Returns whether dropping this generator would lose no values. */
  default boolean isIdle() {
    return true;
  }

  /** Returns whether a reservation was rejected because this generator's rule is outdated. */
  default boolean isStale() {
    return false;
  }

  /** Returns whether this generator was dropped; its namespace may have a new one. */
  default boolean isDropped() {
    return false;
  }
}
