package io.tidemark.node.issuer;

import io.tidemark.clock.Ticker;
import io.tidemark.node.cluster.exchange.IssuerWatch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Moves an issuer that forwards requests to the leader, which saves each of them a round trip. The
 * other issuers stay spread over the voters. Thread-safe; never blocks.
 */
final class LeaderPreference {

  /** Limits the harm of a leader that responds to a watch, but whose HTTP port is unreachable. */
  static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Ticker ticker;
  private final Function<KnownVoters.Voter, CompletableFuture<IssuerWatch.Response>> probe;
  private volatile boolean forwarded;
  private long nextNanos;

  /**
   * @param probe sends a watch that returns at once; must not block
   */
  LeaderPreference(
      Ticker ticker, Function<KnownVoters.Voter, CompletableFuture<IssuerWatch.Response>> probe) {
    this.ticker = ticker;
    this.probe = probe;
    this.nextNanos = ticker.nanos();
  }

  /** Records that a request is forwarded. */
  void forwarded() {
    forwarded = true;
  }

  /** Completes with whether to move to the voter that the current one names as the leader. */
  CompletableFuture<Boolean> shouldMoveTo(KnownVoters.Voter leader) {
    if (!takeTurn()) {
      return CompletableFuture.completedFuture(false);
    }
    return probe
        .apply(leader)
        .thenApply(response ->
            response.serving()
                && response.http() != null
                && leader.name().value().equals(response.leader()))
        .exceptionally(_ -> false);
  }

  private synchronized boolean takeTurn() {
    long now = ticker.nanos();
    if (!forwarded || now - nextNanos < 0) {
      return false;
    }
    forwarded = false;
    nextNanos = now + PAUSE_NANOS;
    return true;
  }
}
