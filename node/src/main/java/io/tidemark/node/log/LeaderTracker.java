package io.tidemark.node.log;

import io.tidemark.node.config.Limit;
import io.tidemark.node.config.NodeLimits;
import java.util.function.LongSupplier;

/**
 * Decides whether a request should wait for a leader. It should during an election, but once no
 * leader has been known for {@code leaderlessMillisMax}, requests that need one fail immediately.
 */
public final class LeaderTracker {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final ReplicatedLog log;
  private final NodeLimits limits;
  private final LongSupplier nanos;

  /** Tracks the leader of a log with a monotonic clock. */
  public LeaderTracker(ReplicatedLog log, NodeLimits limits, LongSupplier nanos) {
    this.log = log;
    this.limits = limits;
    this.nanos = nanos;
  }

  /** Returns whether no leader has been known for too long. */
  public boolean isLost() {
    long since = log.leaderlessSinceNanos();
    return since != Long.MAX_VALUE
        && nanos.getAsLong() - since >= limits.get(Limit.LEADERLESS_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /** Returns the deadline of an ID request or read that starts now. */
  public long deadlineNanos() {
    return nanos.getAsLong() + limits.get(Limit.REQUEST_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /** Returns the deadline of a change that starts now. */
  public long changeDeadlineNanos() {
    return nanos.getAsLong() + limits.get(Limit.CHANGE_MILLIS_MAX) * NANOS_PER_MILLI;
  }

  /** Returns the milliseconds until a deadline; 0 or less once it has passed. */
  public long millisUntil(long deadlineNanos) {
    return (deadlineNanos - nanos.getAsLong()) / NANOS_PER_MILLI;
  }
}
