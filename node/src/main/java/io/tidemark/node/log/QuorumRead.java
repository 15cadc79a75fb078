package io.tidemark.node.log;

import io.tidemark.node.service.request.Problem;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Waits until this node's state includes everything that was committed before the call. Blocks. */
public final class QuorumRead {

  /** The pause between attempts, which gives an election time to finish. */
  private static final long RETRY_NANOS = 10_000_000;

  private final ReplicatedLog log;
  private final LeaderTracker leaderTracker;

  /** Creates an instance that fails fast while no leader is known. */
  public QuorumRead(ReplicatedLog log, LeaderTracker leaderTracker) {
    this.log = log;
    this.leaderTracker = leaderTracker;
  }

  /**
   * Waits for a linearizable read point.
   *
   * @return null once this node's state is current; otherwise why that could not be confirmed
   */
  public @Nullable Problem confirm(long deadlineNanos) {
    String detail = null;
    while (!leaderTracker.isLost()) {
      long left = leaderTracker.millisUntil(deadlineNanos);
      if (left <= 0) {
        break;
      }
      try {
        ReplicatedLog.ReadPoint point = log.readPoint(left).join();
        if (point instanceof ReplicatedLog.ReadPoint.Unreachable(String why)) {
          detail = why;
        } else {
          return null;
        }
      } catch (CompletionException | CancellationException e) {
        detail = e.toString();
      }
      leaderTracker.ticker().park(RETRY_NANOS);
    }
    if (detail == null) {
      detail =
          log.leader() == null
              ? "no leader is known"
              : "the request's time was up before the leader could be asked";
    }
    return Problem.unavailable(
        Problem.Code.NO_QUORUM, "this node can't confirm that its state is current: " + detail);
  }
}
