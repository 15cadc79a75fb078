package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.Submission;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks submissions that await a response from a leader, which may be this node's own Raft server.
 * A submission is abandoned at its timeout, or when its leader has been replaced, so that the
 * caller can retry with the new leader immediately. The outcome of the entry is then unknown.
 *
 * <p>All submissions are polled together at short intervals, because a timer per submission would
 * wake a thread for every entry. Thread-safe.
 */
final class PendingSubmissions {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Ticker ticker;
  private final Set<InFlight> all = ConcurrentHashMap.newKeySet();

  private static final class InFlight {
    final NodeName leader;
    final long timeoutMillis;
    final long deadlineNanos;
    final CompletableFuture<Submission> response = new CompletableFuture<>();
    volatile boolean overdue;

    InFlight(NodeName leader, long timeoutMillis, long nowNanos) {
      this.leader = leader;
      this.timeoutMillis = timeoutMillis;
      this.deadlineNanos = nowNanos + timeoutMillis * NANOS_PER_MILLI;
    }
  }

  PendingSubmissions(Ticker ticker) {
    this.ticker = ticker;
  }

  /**
   * Tracks a submission. Completes with its response, or with {@link Submission.Unknown} if the
   * leader is replaced or the timeout expires first.
   */
  CompletableFuture<Submission> track(
      NodeName leader, CompletableFuture<Submission> response, long timeoutMillis) {
    InFlight request = new InFlight(leader, timeoutMillis, ticker.nanos());
    all.add(request);
    var _ =
        response.whenComplete((submission, thrown) -> {
          all.remove(request);
          if (thrown == null) {
            request.response.complete(submission);
          } else {
            request.response.completeExceptionally(thrown);
          }
        });
    return request.response;
  }

  /**
   * Abandons submissions that have timed out or whose leader was already replaced at the previous
   * poll. The delay of one poll lets a response in transit arrive.
   *
   * @param leader the current leader, or null
   */
  void poll(@Nullable NodeName leader) {
    long now = ticker.nanos();
    all.removeIf(request -> abandonIfStale(request, leader, now));
  }

  /** Abandons all submissions. Called when polling stops. */
  void abandonAll() {
    all.forEach(request -> abandon(request, "the node is closing"));
  }

  private static boolean abandonIfStale(
      InFlight request, @Nullable NodeName leader, long nowNanos) {
    if (nowNanos - request.deadlineNanos >= 0) {
      return abandon(request, "not committed within %d ms".formatted(request.timeoutMillis));
    }
    boolean replaced = leader != null && !request.leader.equals(leader);
    if (replaced && request.overdue) {
      return abandon(
          request,
          "%s did not respond, and %s is now the leader".formatted(request.leader, leader));
    }
    request.overdue = replaced || (leader == null && request.overdue);
    return false;
  }

  /**
   * Completes on a separate thread, because the callbacks of a whole batch follow. The polling
   * thread also handles step-down and reconnects, and must not be delayed.
   */
  private static boolean abandon(InFlight request, String detail) {
    var _ =
        request.response.completeAsync(
            () -> new Submission.Unknown(detail), Thread::startVirtualThread);
    return true;
  }
}
