package io.tidemark.node.member.read;

import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches linearizable reads. One round is in flight at a time, and all calls that arrive during it
 * share the next round, because a round that began before a call can't serve it. Thread-safe.
 */
public final class ReadPoints {

  private static final ReadPoint TIMED_OUT =
      new ReadPoint.Unreachable("no majority responded in time, or the node is still catching up");

  private final Supplier<CompletableFuture<ReadPoint>> round;
  private @Nullable CompletableFuture<ReadPoint> running;
  private @Nullable CompletableFuture<ReadPoint> next;

  /**
   * @param round starts a round, which completes normally and within a bounded time
   */
  public ReadPoints(Supplier<CompletableFuture<ReadPoint>> round) {
    this.round = round;
  }

  /** Joins the next round. */
  public CompletableFuture<ReadPoint> read(long timeoutMillis) {
    CompletableFuture<ReadPoint> joined;
    boolean first;
    synchronized (this) {
      first = running == null;
      if (first) {
        joined = new CompletableFuture<>();
        running = joined;
      } else {
        if (next == null) {
          next = new CompletableFuture<>();
        }
        joined = next;
      }
    }
    if (first) {
      run(joined);
    }
    return joined.copy().completeOnTimeout(TIMED_OUT, timeoutMillis, TimeUnit.MILLISECONDS);
  }

  private void run(CompletableFuture<ReadPoint> waiting) {
    var _ =
        round
            .get()
            .thenAccept(
                point -> {
                  CompletableFuture<ReadPoint> following;
                  synchronized (this) {
                    following = next;
                    running = following;
                    next = null;
                  }
                  if (following != null) {
                    run(following);
                  }
                  waiting.complete(point);
                });
  }
}
