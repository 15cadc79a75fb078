package io.tidemark.node.issue;

import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Queues the batches that take long to print, such as those of opaque IDs. Thread-safe. */
final class SlowBatches {
  private static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private final Semaphore running;
  private final Duration waitMax;

  /** Leaves a core to other virtual threads, because they can't preempt a batch. */
  SlowBatches() {
    this(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), WAIT_MAX);
  }

  SlowBatches(int runningMax, Duration waitMax) {
    this.running = new Semaphore(runningMax, /* fair= */ true);
    this.waitMax = waitMax;
  }

  /** Runs a batch in its turn, or refuses it if that doesn't come in time. */
  <T> Result<T> run(Supplier<Result<T>> batch) {
    if (!awaitTurn()) {
      return Result.failure(
          Problem.unavailable(
              Problem.Code.OVERLOADED,
              "this node is busy with other large batches of opaque IDs; retry, or send fewer at"
                  + " once"));
    }
    try {
      return batch.get();
    } finally {
      running.release();
    }
  }

  private boolean awaitTurn() {
    try {
      return running.tryAcquire(waitMax.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
