package io.tidemark.node.service;

import io.tidemark.node.service.request.Result;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Issues IDs. Thread-safe. */
public interface IdIssuing {

  /**
   * Issues IDs from memory, without blocking.
   *
   * @param text the buffer for the IDs, after {@link IdText#begin}; its content is undefined unless
   *     the request succeeds
   * @return the buffer or a failure; null if the request would have to wait, or take long
   */
  @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text);

  /**
   * Issues IDs for any request, or replays those that an idempotent request received before. IDs
   * already taken for a failed request are burned.
   *
   * @param blocking runs the request if it can't wait without a thread; called at most once, before
   *     this method returns. Nothing else blocks the caller
   * @return a future that completes within the request deadline, on a thread that must not be
   *     blocked. Large batches of opaque IDs queue before their deadline starts
   */
  CompletableFuture<Result<IssuedIds>> issue(IssueRequest request, BlockingRunner blocking);

  /** Provides a thread that may block. Each protocol applies its own limit and logging context. */
  @FunctionalInterface
  interface BlockingRunner {

    /** For a caller whose own thread may block. */
    BlockingRunner CALLING_THREAD = task -> CompletableFuture.completedFuture(task.get());

    /** Runs the task, or returns a failure without running it. */
    CompletableFuture<Result<IssuedIds>> run(Supplier<Result<IssuedIds>> task);
  }
}
