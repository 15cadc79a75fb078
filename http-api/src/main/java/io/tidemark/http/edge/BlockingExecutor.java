package io.tidemark.http.edge;

import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.RunningRequest;
import io.tidemark.node.service.request.Turns;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs blocking requests, each on its own virtual thread, up to a concurrency limit. Each is a
 * {@link RunningRequest}, so the costly ones take turns and the abandoned ones are dropped.
 */
@Singleton
public final class BlockingExecutor {

  private final ExecutorService virtualThreads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("http-", 0).factory());
  public final Turns turns = new Turns();
  private final WaitingRequests waiting;

  /** Creates an executor with the given limits. */
  public BlockingExecutor(WaitingRequests waiting) {
    this.waiting = waiting;
  }

  /** Returns the limits, for requests that wait without a thread. */
  public WaitingRequests waiting() {
    return waiting;
  }

  /** Starts a request's deadline. */
  public RunningRequest begin(Claim claim, Requester requester) {
    return new RunningRequest(
        requester, turns, System::nanoTime, why -> waiting.shed(claim.caller(), claim.kind(), why));
  }

  /**
   * Runs a task.
   *
   * @param refused produces the result instead if the limit is reached, the request is dropped at
   *     its start, or the node is stopping
   * @return a stage that completes after the task's place is released
   */
  public <T> CompletionStage<T> run(
      Claim claim, RunningRequest request, Supplier<T> task, Function<Problem, T> refused) {
    WaitingRequests.Place place = waiting.tryEnter(claim);
    if (place == null) {
      return CompletableFuture.completedFuture(refused.apply(waiting.refusal(claim.kind())));
    }
    Supplier<T> unlessDropped =
        () -> {
          Problem dropped = request.refusalAtStart();
          return dropped == null ? task.get() : refused.apply(dropped);
        };
    try {
      return CompletableFuture.supplyAsync(unlessDropped, virtualThreads)
          .whenComplete((result, failure) -> place.release());
    } catch (RejectedExecutionException e) {
      place.release();
      return CompletableFuture.completedFuture(
          refused.apply(Problem.unavailable(Problem.Code.DRAINING, "this node is stopping")));
    }
  }

  /** Runs a task that needs no {@link RunningRequest} of its own. */
  public <T> CompletionStage<T> run(
      Claim claim, Requester requester, Supplier<T> task, Function<Problem, T> refused) {
    return run(claim, begin(claim, requester), task, refused);
  }

  /** Interrupts the running tasks and rejects new ones. */
  @PreDestroy
  public void interrupt() {
    virtualThreads.shutdownNow();
  }
}
