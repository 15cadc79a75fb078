package io.tidemark.node.cluster.read;

import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches linearizable reads. A round that began before a call can't serve it, so all calls that
 * arrive during a round share the next one. That starts when the newest round ends or, if rounds
 * may overlap, turns out to be slow. Thread-safe.
 */
public final class ReadPoints {

  private static final ReadPoint TIMED_OUT =
      new ReadPoint.Unreachable("no majority responded in time, or the node is still catching up");

  /** Rounds between nearby nodes end sooner, so only distant or overloaded nodes overlap them. */
  private static final long SLOW_MILLIS = 10;

  private static final int OVERLAPPING_MAX = 32;

  private final Supplier<CompletableFuture<ReadPoint>> round;
  private final int runningMax;
  private final Executor onceSlow;
  private int running;

  /** The newest round, until it ends or is slow. */
  private @Nullable CompletableFuture<ReadPoint> awaited;

  private @Nullable CompletableFuture<ReadPoint> next;

  /**
   * Runs one round at a time.
   *
   * @param round starts a round, which completes normally and within a bounded time
   */
  public ReadPoints(Supplier<CompletableFuture<ReadPoint>> round) {
    this(round, 1, _ -> {});
  }

  ReadPoints(Supplier<CompletableFuture<ReadPoint>> round, int runningMax, Executor onceSlow) {
    this.round = round;
    this.runningMax = runningMax;
    this.onceSlow = onceSlow;
  }

  /** Returns an instance whose calls don't wait for a slow round of earlier calls. */
  public static ReadPoints overlapping(Supplier<CompletableFuture<ReadPoint>> round) {
    return new ReadPoints(
        round,
        OVERLAPPING_MAX,
        CompletableFuture.delayedExecutor(
            SLOW_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread));
  }

  /** Joins the next round. */
  public CompletableFuture<ReadPoint> read(long timeoutMillis) {
    CompletableFuture<ReadPoint> joined;
    synchronized (this) {
      if (next == null) {
        next = new CompletableFuture<>();
      }
      joined = next;
    }
    startIfDue();
    return joined.copy().completeOnTimeout(TIMED_OUT, timeoutMillis, TimeUnit.MILLISECONDS);
  }

  private void startIfDue() {
    CompletableFuture<ReadPoint> started;
    synchronized (this) {
      if (next == null || awaited != null || running == runningMax) {
        return;
      }
      started = next;
      awaited = started;
      next = null;
      running++;
    }
    var _ =
        round
            .get()
            .thenAccept(point -> {
              synchronized (this) {
                running--;
              }
              stopAwaiting(started);
              started.complete(point);
            });
    if (!started.isDone()) {
      onceSlow.execute(() -> stopAwaiting(started));
    }
  }

  @SuppressWarnings("ReferenceEquality") // A round is identified by its future.
  private void stopAwaiting(CompletableFuture<ReadPoint> started) {
    synchronized (this) {
      if (started == awaited) {
        awaited = null;
      }
    }
    startIfDue();
  }
}
