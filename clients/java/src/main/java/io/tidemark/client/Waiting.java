package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Blocks on the client's futures, which enforce their own deadlines. */
final class Waiting {

  private Waiting() {}

  static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw new TidemarkException(
          TidemarkException.INTERRUPTED, 0, "the thread was interrupted while waiting", 0, true);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TidemarkException problem) {
        throw problem.explained(problem.detail()); // Adds this thread's stack trace.
      }
      throw new IllegalStateException(e.getCause());
    }
  }
}
