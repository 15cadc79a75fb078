package io.tidemark.node.register.transaction;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;

/**
 * Keeps a command from acting on a transaction outside its caller's namespaces. A transaction can
 * be opened, or opened again with other namespaces, after the request was authorized.
 *
 * <p>So the command carries the caller's scope and the attempt, and the replicated state checks
 * them atomically.
 */
public final class ScopeCheck {

  /** The attempt and the scope that a command must carry. */
  public record Checked(long attempt, IssueScope scope) {}

  private final ClusterState state;

  public ScopeCheck(ClusterState state) {
    this.state = state;
  }

  /** Returns the namespaces in which the caller may issue. */
  public static IssueScope scopeOf(Caller caller) {
    return caller.open() ? IssueScope.ALL : IssueScope.of(caller.grants());
  }

  /** Returns the command that opens a transaction, with its caller's scopes. */
  static TransactionCommand.Reserve opening(
      Caller caller, String id, List<Wanted> wanted, OpenRequest request) {
    IssueScope scope = scopeOf(caller);
    return new TransactionCommand.Reserve(
        id,
        wanted,
        request.ref(),
        request.life().toMillis(),
        request.compensations(),
        scope.equals(IssueScope.ALL) ? IssueScope.UNSTATED : scope,
        wanted.isEmpty() ? IssueScope.of(caller.grants()) : IssueScope.UNSTATED);
  }

  /**
   * Returns what a command must carry, unless it is known to be stale.
   *
   * @param context of a caller that may issue in at least one namespace
   * @param attempt the attempt that the request names, or {@link TransactionAttempts#NONE}
   */
  public Checked check(RequestContext context, String id, long attempt) {
    IssueScope scope = scopeOf(context.caller());
    if (!TransactionKey.isId(id)) {
      return new Checked(TransactionAttempts.NONE, IssueScope.UNSTATED);
    }
    if (attempt != TransactionAttempts.NONE
        && TransactionIds.mayBeDeleted(id, state.replicatedMillis())) {
      requireCurrent(new TransactionKey(context.tenant(), id), attempt);
    }
    return new Checked(attempt, scope.equals(IssueScope.ALL) ? IssueScope.UNSTATED : scope);
  }

  /** The replicated state can't tell a deleted transaction from one that was never opened. */
  private void requireCurrent(TransactionKey key, long attempt) {
    if (state
        .findLocal(TransactionRecord.TABLE, key)
        .filter(row -> row.attempt() == attempt)
        .isPresent()) {
      return;
    }
    state.catchUp();
    TransactionRecord current =
        state
            .findLocal(TransactionRecord.TABLE, key)
            .orElseThrow(() -> TransactionIds.missing(key.id(), state.replicatedMillis()));
    Rejected stale = TransactionAttempts.refusal(current, attempt);
    if (stale != null) {
      throw ProblemException.of(stale);
    }
  }
}
