package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.node.log.Submission;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Hands entries to Ratis in order and on one thread, because Ratis blocks its caller while it
 * stores a term or its log's queue is full.
 *
 * <p>During such a stall, proposers time out and send more. So the queue is bounded, and drops the
 * entries that nobody waits for, which would only burn IDs. Thread-safe; never blocks.
 */
final class SubmitQueue {
  static final int ENTRIES_MAX = 4_096;

  private final Ticker ticker;

  /** Needs no closing, because the thread ends when it is idle. */
  private final Executor thread =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(ENTRIES_MAX),
          Thread.ofPlatform().daemon().name("tidemark-submit").factory());

  SubmitQueue(Ticker ticker) {
    this.ticker = ticker;
  }

  /** Runs an append, or refuses it if the queue is full or its turn comes after the timeout. */
  CompletableFuture<Submission> add(
      Supplier<CompletableFuture<Submission>> append, long timeoutMillis) {
    long deadlineNanos = ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    CompletableFuture<Boolean> inTime = new CompletableFuture<>();
    CompletableFuture<Submission> submission =
        inTime.thenCompose(yes -> yes ? append.get() : stalled());
    try {
      thread.execute(() -> inTime.complete(ticker.nanos() - deadlineNanos < 0));
    } catch (RejectedExecutionException full) {
      return stalled();
    }
    return submission;
  }

  private static CompletableFuture<Submission> stalled() {
    return CompletableFuture.completedFuture(
        new Submission.Refused("the leader can't append entries fast enough"));
  }
}
