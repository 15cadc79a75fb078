package io.tidemark.node.log;

import io.tidemark.core.command.Entry;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A node's access to the replicated log, wherever the leader is.
 *
 * <p>Thread-safe; never blocks. Futures complete on the log's threads, so their callbacks must be
 * short.
 */
public interface ReplicatedLog extends LogWriter {

  /**
   * Starts a linearizable read, which completes once this node has applied everything that was
   * committed before the call. Concurrent calls share one round.
   *
   * @return the applied position, or {@link ReadPoint.Unreachable} if that did not happen in time
   */
  CompletableFuture<ReadPoint> readPoint(long timeoutMillis);

  /**
   * Like {@link #submit}, but the leader adds the voters' clocks to the entry.
   *
   * @return empty, with nothing submitted, unless another node leads and is able to
   */
  default Optional<CompletableFuture<Submission>> submitWithLeaderClocks(
      Entry entry, long timeoutMillis) {
    return Optional.empty();
  }

  /** Returns the leader that this node knows, or null. */
  @Nullable NodeName leader();

  /**
   * Returns the ticker time since which no leader is known, or {@link Long#MAX_VALUE} if one is.
   */
  long leaderlessSinceNanos();

  /** The outcome of a linearizable read. */
  sealed interface ReadPoint {
    /** This node's store includes everything that was committed before the read. */
    record Reached(LogPosition applied) implements ReadPoint {}

    /** No quorum confirmed in time. */
    record Unreachable(String detail) implements ReadPoint {}
  }
}
