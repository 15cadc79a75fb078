package io.tidemark.node.register.transaction;

import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.transaction.IssueScope;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionCommand;
import io.tidemark.core.transaction.TransactionCommand.Wanted;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.transaction.TransactionRules;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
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

  /** The attempt and the scope that a command must carry. */
  public record Checked(long attempt, IssueScope scope) {}

  private final ClusterState state;
  private final AttemptCheck attempts;

  public ScopeCheck(ClusterState state) {
    this.state = state;
    this.attempts = new AttemptCheck(state);
  }

  /** Returns the namespaces in which the caller may issue. */
  public static IssueScope scopeOf(Caller caller) {
    return caller.open() ? IssueScope.ALL : IssueScope.of(caller.grants());
  }

  /**
   * Returns the command that opens a transaction, with the scopes that the feature level allows.
   */
  TransactionCommand.Reserve opening(
      Caller caller, String id, List<Wanted> wanted, OpenRequest request) {
    boolean hasOwners = state.featureLevel() >= FeatureLevel.TRANSACTION_OWNERS;
    IssueScope scope = scopeOf(caller);
    return new TransactionCommand.Reserve(
        id,
        wanted,
        request.ref(),
        request.life().toMillis(),
        request.compensations(),
        hasOwners && !scope.equals(IssueScope.ALL) ? scope : IssueScope.UNSTATED,
        hasOwners && wanted.isEmpty() ? IssueScope.of(caller.grants()) : IssueScope.UNSTATED);
  }

  /**
   * Refuses a command that is known to be stale or outside the caller's scope.
   *
   * @param context of a caller that may issue in at least one namespace
   * @param attempt the attempt that the request names, or {@link TransactionAttempts#NONE}
   */
  public Checked check(RequestContext context, String id, long attempt, Action action) {
    IssueScope scope = scopeOf(context.caller());
    if (scope.equals(IssueScope.ALL) || !TransactionKey.isId(id)) {
      return new Checked(attempts.check(context, id, attempt), IssueScope.UNSTATED);
    }
    if (state.featureLevel() >= FeatureLevel.SCOPED_COMMANDS) {
      return new Checked(attempts.check(context, id, attempt), scope);
    }
    state.catchUp();
    TransactionKey key = new TransactionKey(context.tenant(), id);
    TransactionRecord known =
        state
            .findLocal(TransactionRecord.TABLE, key)
            .orElseThrow(() -> TransactionIds.missing(id, state.replicatedMillis()));
    Rejected refusal = refusal(known, attempt, scope, action);
    if (refusal != null) {
      throw ProblemException.of(refusal);
    }
    return new Checked(
        attempts.isReplicated() ? known.attempt() : TransactionAttempts.NONE, IssueScope.UNSTATED);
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
