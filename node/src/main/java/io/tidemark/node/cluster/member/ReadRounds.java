package io.tidemark.node.cluster.member;

import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.CounterFrames;
import io.tidemark.node.cluster.exchange.CounterStreams;
import io.tidemark.node.cluster.exchange.ReadIndex;
import io.tidemark.node.cluster.read.CatchUp;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.log.ReplicatedLog.ReadPoint;
import io.tidemark.node.support.failure.Causes;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a linearizable read on any node: the leader confirms a read index, and this node waits until
 * it has applied that index. Each of the two steps has its own deadline.
 */
final class ReadRounds {

  private static final long PART_MILLIS_MAX = 2_000;
  private static final long LEARN_MILLIS_MAX = 20;

  private final Division division;
  private final CounterStreams streams;
  private final ReadIndexes indexes;
  private final CatchUp catchUp;
  private final Supplier<LogPosition> applied;

  ReadRounds(
      Division division,
      CounterStreams streams,
      ReadIndexes indexes,
      CatchUp catchUp,
      Supplier<LogPosition> applied) {
    this.division = division;
    this.streams = streams;
    this.indexes = indexes;
    this.catchUp = catchUp;
    this.applied = applied;
  }

  /** Runs one round. Always completes normally. */
  CompletableFuture<ReadPoint> round() {
    return readIndex()
        .thenCompose(this::reach)
        .exceptionally(
            thrown -> unreachable("the leader did not respond: " + Causes.message(thrown)));
  }

  private CompletableFuture<Long> readIndex() {
    @Nullable NodeName leader = division.leader();
    if (division.self().equals(leader)) {
      return indexes.confirm(Map.of());
    }
    @Nullable HostPort address = leader == null ? null : division.voters().get(leader);
    return leader == null || address == null
        ? CompletableFuture.completedFuture(ReadIndexes.UNCONFIRMED)
        : streams
            .readIndex(
                leader,
                address,
                division.term(),
                new ReadIndex.Request(division.clusterId(), PART_MILLIS_MAX))
            // Catching up calls Ratis, which an event loop must not wait for.
            .thenComposeAsync(this::learnCommit, Thread::startVirtualThread);
  }

  /** Saves the round trip in which {@link CatchUp} would request the commit index. */
  private CompletableFuture<Long> learnCommit(ReadIndex.Response response) {
    if (response.term() == CounterFrames.NO_TERM) {
      return CompletableFuture.failedFuture(new IOException("it is silent or can't be reached"));
    }
    if (response.index() == ReadIndexes.UNCONFIRMED || response.term() <= 0) {
      return CompletableFuture.completedFuture(response.index());
    }
    return division
        .learnCommit(new LogPosition(response.term(), response.index()))
        .completeOnTimeout(null, LEARN_MILLIS_MAX, TimeUnit.MILLISECONDS)
        .thenApply(_ -> response.index());
  }

  private CompletableFuture<ReadPoint> reach(long index) {
    if (index == ReadIndexes.UNCONFIRMED) {
      return CompletableFuture.completedFuture(unreachable("no leader with a majority is known"));
    }
    return catchUp
        .await(index, PART_MILLIS_MAX)
        .thenApply(reached ->
            reached
                ? new ReadPoint.Reached(applied.get())
                : unreachable("this node is behind: it has not applied index " + index));
  }

  private static ReadPoint unreachable(String detail) {
    return new ReadPoint.Unreachable(detail);
  }
}
