package io.tidemark.node.log;

import io.tidemark.clock.Ticker;
import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request should wait for a leader. It should during an election, but once no
 * leader has been known for {@code leaderlessMillisMax}, requests that need one fail immediately.
 */
public final class LeaderTracker {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final Proposal TOO_SLOW =
      new Proposal.Unknown("not committed before the request's deadline");

  private final ReplicatedLog log;
  private final NodeLimits limits;
  private final Ticker ticker;

  /** Tracks the leader of a log with a monotonic clock. */
  public LeaderTracker(ReplicatedLog log, NodeLimits limits, Ticker ticker) {
    this.log = log;
    this.limits = limits;
    this.ticker = ticker;
  }

  public Ticker ticker() {
    return ticker;
  }

  /** Returns whether no leader has been known for too long. */
  public boolean isLost() {
    long since = log.leaderlessSinceNanos();
    return since != Long.MAX_VALUE
        && ticker.nanos() - since >= limits.get(Limit.LEADERLESS_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /** Returns the deadline of an ID request or read that starts now. */
  public long deadlineNanos() {
    return ticker.nanos() + limits.get(Limit.REQUEST_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /** Returns the deadline of a change that starts now. */
  public long changeDeadlineNanos() {
    return ticker.nanos() + limits.get(Limit.CHANGE_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /**
   * Waits for a request's proposal until {@link Limit#PROPOSAL_MILLIS_MAX} after the deadline, or
   * after the command is sent if that is later. The wait has no limit while the command is queued,
   * because it may still be sent. If the wait ends before the proposal does, the outcome is
   * unknown. Blocks.
   */
  public Proposal await(Proposer.Attempt attempt, long deadlineNanos) {
    CompletableFuture<Proposal> bounded = attempt.result().copy();
    var _ = attempt.sent().thenRun(() -> startTimeout(bounded, deadlineNanos));
    return bounded.join();
  }

  /** Returns a proposal's result, or null if there is none by the deadline. Blocks. */
  public @Nullable Proposal awaitUntil(CompletableFuture<Proposal> result, long deadlineNanos) {
    long millis = Math.max(0, millisUntil(deadlineNanos));
    return result
        .thenApply(Optional::of)
        .completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS)
        .join()
        .orElse(null);
  }

  private void startTimeout(CompletableFuture<Proposal> proposal, long deadlineNanos) {
    long millis = Math.max(0, millisUntil(deadlineNanos)) + limits.get(Limit.PROPOSAL_MILLIS_MAX);
    var _ = proposal.completeOnTimeout(TOO_SLOW, millis, TimeUnit.MILLISECONDS);
  }

  /** Returns the milliseconds until a deadline; 0 or less once it has passed. */
  public long millisUntil(long deadlineNanos) {
    return (deadlineNanos - ticker.nanos()) / NANOS_PER_MILLI;
  }
}
