package io.tidemark.http.edge;

import io.tidemark.node.service.request.Problem;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs blocking requests, each on its own virtual thread, up to a concurrency limit. */
@Singleton
public final class BlockingExecutor {

  private final ExecutorService virtualThreads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("http-", 0).factory());
  private final BlockingLimit bound;
  private final Semaphore permits;

  /** Creates an executor with the given limit. */
  public BlockingExecutor(BlockingLimit bound) {
    this.bound = bound;
    this.permits = new Semaphore(bound.callsMax());
  }

  /**
   * Runs a task.
   *
   * @param refused produces the result instead if the limit is reached or the node is stopping
   * @return a stage that completes after the task's permit is released
   */
  public <T> CompletionStage<T> run(Supplier<T> task, Function<Problem, T> refused) {
    if (!permits.tryAcquire()) {
      String detail = "%d requests are already waiting on this node".formatted(bound.callsMax());
      return refused(refused, Problem.Code.OVERLOADED, detail);
    }
    try {
      return CompletableFuture.supplyAsync(task, virtualThreads)
          .whenComplete((result, failure) -> permits.release());
    } catch (RejectedExecutionException e) {
      permits.release();
      return refused(refused, Problem.Code.DRAINING, "this node is stopping");
    }
  }

  private static <T> CompletionStage<T> refused(
      Function<Problem, T> refused, Problem.Code code, String detail) {
    return CompletableFuture.completedFuture(refused.apply(Problem.unavailable(code, detail)));
  }

  /** Interrupts the running tasks and rejects new ones. */
  @PreDestroy
  public void interrupt() {
    virtualThreads.shutdownNow();
  }
}
