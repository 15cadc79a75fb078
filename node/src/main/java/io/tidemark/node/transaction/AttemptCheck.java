package io.tidemark.node.transaction;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Checks the attempt that a request names. From feature level 6 on, the command carries it and the
 * replicated state checks it atomically. Below that level older members would ignore it, so this
 * node checks it against a linearizable read and proposes the command without it.
 */
final class AttemptCheck {

  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;

  AttemptCheck(StateReader state, QuorumRead quorumRead, LeaderTracker leaderTracker) {
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
  }

  /**
   * Runs the proposal unless the attempt is known to be stale. By then this node has applied the
   * opening of that attempt.
   *
   * @param proposal receives the attempt that its command must carry
   */
  <T> Result<T> guard(
      RequestContext context, String id, long attempt, LongFunction<Result<T>> proposal) {
    if (attempt == TransactionAttempts.NONE || !TransactionKey.isId(id)) {
      return proposal.apply(TransactionAttempts.NONE);
    }
    TransactionKey key = new TransactionKey(context.tenant(), id);
    if (isReplicated() && stored(key).filter(row -> row.attempt() == attempt).isPresent()) {
      return proposal.apply(attempt);
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    Optional<TransactionRecord> current = stored(key);
    if (current.isEmpty()) {
      return Result.failure(
          TransactionIds.missing(id, state.read(view -> view.cluster().replicatedTimeMillis())));
    }
    Rejected stale = TransactionAttempts.refusal(current.get(), attempt);
    return stale == null
        ? proposal.apply(isReplicated() ? attempt : TransactionAttempts.NONE)
        : Result.failure(Problem.of(stale));
  }

  /** Returns whether all members understand commands that carry an attempt or a scope. */
  boolean isReplicated() {
    return state.read(view -> view.cluster().featureLevel() >= FeatureLevel.REGISTRY);
  }

  private Optional<TransactionRecord> stored(TransactionKey key) {
    return state.read(view -> Optional.ofNullable(view.table(TransactionRecord.TABLE).get(key)));
  }
}
