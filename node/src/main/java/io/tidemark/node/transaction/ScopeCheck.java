package io.tidemark.node.transaction;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRules;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.LeaderTracker;
import io.tidemark.node.log.QuorumRead;
import io.tidemark.node.log.StateReader;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a command from acting on a transaction outside its caller's namespaces. A transaction can
 * be opened, or opened again with other namespaces, after the request was authorized.
 *
 * <ol>
 *   <li>From feature level 7 on, the command carries the caller's scope, and the replicated state
 *       checks it atomically.
 *   <li>Below that level this node checks a linearizable read, and proposes nothing unless the
 *       transaction is already in a state that the command accepts. At level 6 the command also
 *       names the attempt that was checked, if it has a field for it.
 * </ol>
 */
public final class ScopeCheck {

  /** What a command does to a transaction. */
  public enum Action {
    COMMIT("committing"),
    CANCEL("cancelling"),
    ADD_COMPENSATION("adding a compensation to");

    private final String words;

    Action(String words) {
      this.words = words;
    }

    private boolean appliesTo(TransactionRecord known) {
      return switch (this) {
        case COMMIT -> known.isUndecided() || known.hasDocuments();
        case CANCEL -> known.hasDocuments();
        case ADD_COMPENSATION -> known.isUndecided();
      };
    }
  }

  /** Proposes a command that carries an attempt and a scope. */
  @FunctionalInterface
  public interface ScopedProposal<T> {
    Result<T> propose(long attempt, IssueScope scope);
  }

  private final StateReader state;
  private final QuorumRead quorumRead;
  private final LeaderTracker leaderTracker;
  private final AttemptCheck attempts;

  public ScopeCheck(StateReader state, QuorumRead quorumRead, LeaderTracker leaderTracker) {
    this.state = state;
    this.quorumRead = quorumRead;
    this.leaderTracker = leaderTracker;
    this.attempts = new AttemptCheck(state, quorumRead, leaderTracker);
  }

  /** Returns the namespaces in which the caller may issue. */
  static IssueScope scopeOf(Caller caller) {
    return caller.open() ? IssueScope.ALL : IssueScope.of(caller.grants());
  }

  /**
   * Runs the proposal unless it is known to be refused.
   *
   * @param context of a caller that may issue in at least one namespace
   * @param attempt the attempt that the request names, or {@link TransactionAttempts#NONE}
   */
  public <T> Result<T> guard(
      RequestContext context, String id, long attempt, Action action, ScopedProposal<T> proposal) {
    IssueScope scope = scopeOf(context.caller());
    if (scope.equals(IssueScope.ALL) || !TransactionKey.isId(id)) {
      return attempts.guard(
          context, id, attempt, checked -> proposal.propose(checked, IssueScope.UNSTATED));
    }
    if (state.read(view -> view.cluster().featureLevel() >= FeatureLevel.SCOPED_COMMANDS)) {
      return attempts.guard(context, id, attempt, checked -> proposal.propose(checked, scope));
    }
    Problem readFailure = quorumRead.confirm(leaderTracker.deadlineNanos());
    if (readFailure != null) {
      return Result.failure(readFailure);
    }
    TransactionKey key = new TransactionKey(context.tenant(), id);
    TransactionRecord known =
        state
            .read(view -> Optional.ofNullable(view.table(TransactionRecord.TABLE).get(key)))
            .orElse(null);
    if (known == null) {
      return Result.failure(
          TransactionIds.missing(id, state.read(view -> view.cluster().replicatedTimeMillis())));
    }
    Rejected refusal = refusal(known, attempt, scope, action);
    return refusal != null
        ? Result.failure(Problem.of(refusal))
        : proposal.propose(
            attempts.isReplicated() ? known.attempt() : TransactionAttempts.NONE,
            IssueScope.UNSTATED);
  }

  private static @Nullable Rejected refusal(
      TransactionRecord known, long attempt, IssueScope scope, Action action) {
    Rejected denied = scope.refusal(known, action.words);
    if (denied != null) {
      return denied;
    }
    Rejected stale = TransactionAttempts.refusal(known, attempt);
    return stale != null || action.appliesTo(known) ? stale : TransactionRules.ended(known);
  }
}
