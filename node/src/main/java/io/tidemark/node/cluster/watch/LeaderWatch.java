package io.tidemark.node.cluster.watch;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks since when this node has known no leader. It samples on every call, so it must be called
 * at short intervals. Thread-safe.
 */
public final class LeaderWatch {

  private final Supplier<@Nullable NodeName> leader;
  private final Ticker ticker;
  private long leaderlessSinceNanos;

  public LeaderWatch(Supplier<@Nullable NodeName> leader, Ticker ticker) {
    this.leader = leader;
    this.ticker = ticker;
    this.leaderlessSinceNanos = ticker.nanos();
  }

  /**
   * Returns the ticker time since which no leader is known, or {@link Long#MAX_VALUE} if one is.
   */
  public synchronized long leaderlessSinceNanos() {
    if (leader.get() != null) {
      leaderlessSinceNanos = Long.MAX_VALUE;
    } else if (leaderlessSinceNanos == Long.MAX_VALUE) {
      leaderlessSinceNanos = ticker.nanos();
    }
    return leaderlessSinceNanos;
  }
}
