package io.tidemark.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * Blocks on the client's futures, which enforce their own deadlines, and passes on cancellations.
 */
final class Waiting {

  private Waiting() {}

  /** Like {@code thenApply}, but abandoning the result also cancels the source. */
  static <T, R> CompletableFuture<R> map(CompletableFuture<T> source, Function<T, R> function) {
    return cancelling(source, source.thenApply(function));
  }

  /** Returns {@code derived}, and cancels its source if it ends first. */
  static <T> CompletableFuture<T> cancelling(
      CompletableFuture<?> source, CompletableFuture<T> derived) {
    var _ = derived.whenComplete((_, _) -> source.cancel(true));
    return derived;
  }

  static void checkInterrupt() {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted();
    }
  }

  private static TidemarkException interrupted() {
    return new TidemarkException(
        TidemarkException.INTERRUPTED, 0, "the thread was interrupted", 0, true);
  }

  static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (InterruptedException _) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw interrupted();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TidemarkException problem) {
        throw problem.explained(problem.detail()); // Adds this thread's stack trace.
      }
      throw new IllegalStateException(e.getCause());
    }
  }
}
