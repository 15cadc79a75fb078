package io.tidemark.node.service;

import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Issues IDs. Thread-safe. */
public interface IdIssuing {

  /**
   * Issues IDs from memory, without blocking.
   *
   * @param text the buffer for the IDs, after {@link IdText#begin}; its content is undefined unless
   *     the request succeeds
   * @return the buffer or a failure; null if the request would have to wait and the caller must use
   *     {@link #issue}
   */
  @Nullable Result<IdText> tryIssue(IssueRequest request, IdText text);

  /**
   * Issues IDs, waiting for a reservation until the request deadline if necessary. Blocks, so call
   * it from a virtual thread.
   *
   * @return the requested number of IDs, or a failure; IDs already taken for a failed request are
   *     burned
   */
  Result<List<String>> issue(IssueRequest request);

  /**
   * Issues IDs that need a reservation first, without blocking a thread.
   *
   * @return a future that completes within the request deadline, with a writer of the IDs or a
   *     failure, on a thread that must not be blocked; null if the caller must use {@link #issue}
   */
  default @Nullable CompletableFuture<Result<Consumer<IdText>>> issueAsync(IssueRequest request) {
    return null;
  }

  /**
   * Issues IDs for an idempotent request, or replays the IDs that it received before. Blocks, so
   * call it from a virtual thread.
   *
   * @param request must have a {@link IssueRequest#idempotency}
   */
  Result<IdempotentIds> issueIdempotent(IssueRequest request);

  /**
   * Does the same as {@link #issueIdempotent} without blocking a thread.
   *
   * @return a future that completes within the request deadline, on a thread that must not be
   *     blocked; null if the caller must use {@link #issueIdempotent}
   */
  default @Nullable CompletableFuture<Result<IdempotentIds>> issueIdempotentAsync(
      IssueRequest request) {
    return null;
  }

  /** Converts a result of {@link #issue} to the form that {@link #issueAsync} returns. */
  static Result<Consumer<IdText>> written(Result<List<String>> result) {
    return switch (result) {
      case Result.Success<List<String>>(var ids) -> Result.of(text -> text.addAll(ids));
      case Result.Failure<List<String>>(var problem) -> Result.failure(problem);
    };
  }
}
