package io.tidemark.node.log;

import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.value.LogPosition;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.RunningRequest;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * How services read the replicated state. Thread-safe.
 *
 * <p>A linearizable read blocks until the request deadline at most, and fails with {@code
 * NO_QUORUM} if no majority confirms it or this node is behind. A query may refuse its request by
 * throwing a {@link ProblemException}.
 *
 * <p>While the archive is in sync mode, a read also waits at the {@link ReadGate}, whether its
 * query returns or refuses. That includes local reads. {@link #ungated} makes an exception.
 *
 * <p>Bulk work reads {@link #during} its request.
 */
public final class ClusterState {
  private static final int APPLY_POLLS_MAX = 10;
  private static final long APPLY_POLL_NANOS = 1_000_000;

  private final StateReader applied;
  private final LeaderTracker leaderTracker;
  private final QuorumRead quorumRead;
  private final Consumer<RunningRequest> awaitArchived;
  private final RunningRequest request;

  /** Creates an instance without a gate. */
  public ClusterState(StateReader applied, ReplicatedLog log, LeaderTracker leaderTracker) {
    this(
        applied,
        leaderTracker,
        new QuorumRead(log, leaderTracker),
        _ -> {},
        RequestContext.ofNode().running());
  }

  private ClusterState(
      StateReader applied,
      LeaderTracker leaderTracker,
      QuorumRead quorumRead,
      Consumer<RunningRequest> awaitArchived,
      RunningRequest request) {
    this.applied = applied;
    this.leaderTracker = leaderTracker;
    this.quorumRead = quorumRead;
    this.awaitArchived = awaitArchived;
    this.request = request;
  }

  /** Returns the same state, whose reads wait at the gate. */
  public ClusterState behind(ReadGate gate, Proposer proposer) {
    return new ClusterState(
        applied,
        leaderTracker,
        quorumRead,
        waiting -> gate.await(proposer, leaderTracker, waiting),
        request);
  }

  /**
   * Returns the same state for a request that gives up its turn while it waits, and may be dropped.
   */
  public ClusterState during(RequestContext context) {
    return new ClusterState(applied, leaderTracker, quorumRead, awaitArchived, context.running());
  }

  /**
   * Returns the same state, whose reads never wait for the archive. Use it only inside {@link
   * #gated}, or if no number from the read can reach the caller, not even in an error.
   */
  public ClusterState ungated() {
    return new ClusterState(applied, leaderTracker, quorumRead, _ -> {}, request);
  }

  /** Returns the state as a function changes it for each read. */
  ClusterState changedBy(UnaryOperator<View> change) {
    StateReader changed =
        new StateReader() {
          @Override
          public <R> R read(Function<? super View, R> query) {
            return applied.read(view -> query.apply(change.apply(view)));
          }
        };
    return new ClusterState(changed, leaderTracker, quorumRead, awaitArchived, request);
  }

  /** Runs any number of ungated reads, and then waits at the gate once. */
  public <R> R gated(Supplier<R> reads) {
    R result;
    try {
      result = reads.get();
    } catch (ProblemException e) {
      awaitArchived.accept(request);
      throw e;
    }
    awaitArchived.accept(request);
    return result;
  }

  /** Runs a linearizable query: it sees everything that was committed before the call. */
  public <R> R read(Function<? super View, R> query) {
    catchUp();
    return readLocal(query);
  }

  /** Waits until local reads see everything that was committed before the call. */
  public void catchUp() {
    Optional<Problem> unconfirmed = confirm();
    if (unconfirmed.isPresent()) {
      throw new ProblemException(unconfirmed.get());
    }
  }

  /**
   * Waits until local reads see a committed entry. The leader has applied it, and a follower is
   * about to, so only a node that lags needs a linearizable read.
   */
  public void catchUpTo(LogPosition committed) {
    for (int polls = 0; polls < APPLY_POLLS_MAX; polls++) {
      if (applied.read(view -> view.cluster().applied().index() >= committed.index())) {
        return;
      }
      LockSupport.parkNanos(APPLY_POLL_NANOS);
    }
    catchUp();
  }

  /** Like {@link #catchUp}, but returns false if there is no quorum. */
  public boolean tryCatchUp() {
    return confirm().isEmpty();
  }

  private Optional<Problem> confirm() {
    return request.waitFor(
        () -> Optional.ofNullable(quorumRead.confirm(leaderTracker.deadlineNanos())));
  }

  /** Runs a query on what this node has applied, which may be stale. */
  public <R> R readLocal(Function<? super View, R> query) {
    return gated(() -> applied.read(query));
  }

  /** Looks up a row in what this node has applied. */
  public <K extends Comparable<? super K>, V> Optional<V> findLocal(TableId<K, V> table, K key) {
    return readLocal(view -> Optional.ofNullable(view.table(table).get(key)));
  }

  /** Returns the replicated time that this node has applied. */
  public long replicatedMillis() {
    return applied.read(view -> view.cluster().replicatedTimeMillis());
  }

  /** Returns the feature level that this node has applied. */
  public int featureLevel() {
    return applied.read(view -> view.cluster().featureLevel());
  }

  /**
   * Refuses the request if the cluster is below a feature level, because the log must contain only
   * what every member knows. The level never falls, so this needs a quorum only if it looks too
   * low.
   *
   * @param detail returns the message, given the cluster's level
   */
  public void requireFeatureLevel(int needed, IntFunction<String> detail) {
    if (featureLevel() >= needed) {
      return;
    }
    catchUp();
    int level = featureLevel();
    if (level < needed) {
      throw ProblemException.refused(Problem.Code.UNKNOWN_FEATURE, detail.apply(level));
    }
  }
}
