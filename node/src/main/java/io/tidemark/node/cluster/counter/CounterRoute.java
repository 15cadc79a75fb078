package io.tidemark.node.cluster.counter;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.read.ReadIndexes;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.log.counter.CounterReason;
import io.tidemark.node.log.counter.LeaderCounters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Takes a group of requests to the leader, which serves it once a majority has confirmed its term
 * and it has applied its commit index.
 *
 * <p>Every counted voter has read its own term after the group was closed. Had a later leader been
 * elected before one of the requests began, one of those voters would have had a later term. So
 * whatever was issued before that request is in this leader's memory or applied state. No clock is
 * involved. Thread-safe; never blocks.
 */
public final class CounterRoute {

  private static final long STEP_MILLIS_MAX = 2_000;

  private final Member member;
  private final ReadIndexes indexes;
  private final LeaderCounters counters;
  private final Executor handOver;

  /** This node's part in the Raft group. */
  public interface Member {
    NodeName self();

    @Nullable NodeName leader();

    long term();

    /** Completes with whether the index was applied in time. */
    CompletableFuture<Boolean> awaitApplied(long index, long timeoutMillis);

    /** Makes the leader {@link #serve} a group, and count this member's term. */
    CompletableFuture<?> forward(NodeName leader, long term, List<CounterCall> group);
  }

  /**
   * @param handOver serves the groups of a sole voter
   */
  public CounterRoute(
      Member member, ReadIndexes indexes, LeaderCounters counters, Executor handOver) {
    this.member = member;
    this.indexes = indexes;
    this.counters = counters;
    this.handOver = handOver;
  }

  /** Runs a {@linkplain Rounds round} for a group that is closed. */
  public CompletableFuture<?> send(List<CounterCall> group) {
    NodeName leader = member.leader();
    if (leader != null && !leader.equals(member.self())) {
      return member.forward(leader, member.term(), group);
    }
    long term = member.term();
    CompletableFuture<Boolean> confirmed = confirm(term, Map.of());
    // A thread that got its response at once would go on to send and serve the groups of all
    // other threads, for as long as they keep coming.
    return serve(
        confirmed.isDone() ? confirmed.thenApplyAsync(leads -> leads, handOver) : confirmed,
        term,
        group);
  }

  /**
   * Serves a group that another node has sent, or declines it unless this member leads.
   *
   * @param reported the term that its sender has read after closing it. It counts for this group
   *     only
   * @return completes once every call is answered or waits for a reservation
   */
  public CompletableFuture<?> serve(List<CounterCall> group, Map<NodeName, Long> reported) {
    long term = member.term();
    return serve(confirm(term, reported), term, group);
  }

  private CompletableFuture<?> serve(
      CompletableFuture<Boolean> confirmed, long term, List<CounterCall> group) {
    return confirmed
        .whenComplete((leads, thrown) -> {
          if (thrown == null && leads) {
            counters.serve(term, group);
          }
        })
        .whenComplete((leads, thrown) -> {
          if (thrown != null || !leads) {
            group.forEach(each -> each.decline(CounterReason.NO_LEADER));
          }
        });
  }

  private CompletableFuture<Boolean> confirm(long term, Map<NodeName, Long> reported) {
    return indexes
        .confirm(reported)
        .thenCompose(index ->
            index == ReadIndexes.UNCONFIRMED || member.term() != term
                ? CompletableFuture.completedFuture(false)
                : member.awaitApplied(index, STEP_MILLIS_MAX));
  }
}
