package io.tidemark.node.support.schedule;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats an asynchronous step until a condition holds. */
public final class Attempts {

  private static final long PAUSE_MILLIS = 100;

  private final ScheduledExecutorService scheduler;
  private final BooleanSupplier condition;
  private final Supplier<CompletableFuture<?>> step;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  private Attempts(
      ScheduledExecutorService scheduler,
      BooleanSupplier condition,
      Supplier<CompletableFuture<?>> step) {
    this.scheduler = scheduler;
    this.condition = condition;
    this.step = step;
  }

  /**
   * Makes the first attempt on this thread, and later ones on the scheduler.
   *
   * @return completes once the condition holds, and fails if it or a step fails
   */
  public static CompletableFuture<Void> until(
      BooleanSupplier condition,
      Supplier<CompletableFuture<?>> step,
      ScheduledExecutorService scheduler) {
    Attempts attempts = new Attempts(scheduler, condition, step);
    attempts.attempt();
    return attempts.done;
  }

  private void attempt() {
    try {
      if (condition.getAsBoolean()) {
        done.complete(null);
      } else {
        var _ = step.get().whenComplete((_, thrown) -> continueAfter(thrown));
      }
    } catch (RuntimeException e) {
      done.completeExceptionally(e);
    }
  }

  private void continueAfter(@Nullable Throwable thrown) {
    if (thrown == null) {
      var _ = scheduler.schedule(this::attempt, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      done.completeExceptionally(thrown);
    }
  }
}
