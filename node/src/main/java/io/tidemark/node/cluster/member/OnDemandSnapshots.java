package io.tidemark.node.cluster.member;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.cluster.peer.SnapshotResult;
import io.tidemark.node.cluster.peer.SnapshotResult.Verdict;
import io.tidemark.node.support.failure.Causes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Takes snapshots of this node's state on request, one at a time. Thread-safe; never blocks. */
final class OnDemandSnapshots {

  private final Source source;
  private final Ticker ticker;
  private final AtomicBoolean taking = new AtomicBoolean();

  /** Creates and describes snapshots. */
  interface Source {

    /** Returns the last log position in the newest snapshot. */
    LogPosition newest();

    /** Returns the size of the newest snapshot. */
    long newestBytes();

    /**
     * Takes a snapshot of the applied state.
     *
     * @return completes with the position of the newest snapshot; fails if it can't be written
     */
    CompletableFuture<LogPosition> take();
  }

  OnDemandSnapshots(Source source, Ticker ticker) {
    this.source = source;
    this.ticker = ticker;
  }

  /** Takes a snapshot. Completes normally once the file is durable or the attempt has failed. */
  CompletableFuture<SnapshotResult> take() {
    if (!taking.compareAndSet(false, true)) {
      return CompletableFuture.completedFuture(
          SnapshotResult.notTaken(Verdict.BUSY, "a snapshot is being taken already"));
    }
    long begun = ticker.nanos();
    LogPosition before = source.newest();
    return begin()
        .thenApply(newest ->
            new SnapshotResult(
                newest.equals(before) ? Verdict.UNCHANGED : Verdict.TAKEN,
                newest.term(),
                newest.index(),
                source.newestBytes(),
                TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - begun),
                ""))
        .exceptionally(thrown -> SnapshotResult.notTaken(Verdict.FAILED, Causes.message(thrown)))
        .whenComplete((take, thrown) -> taking.set(false));
  }

  /** A node that is halting or closing throws immediately. */
  private CompletableFuture<LogPosition> begin() {
    try {
      return source.take();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
