package io.tidemark.node.access.guard;

import io.tidemark.access.Permission;
import io.tidemark.core.transaction.TransactionScope;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.register.transaction.OpenRequest;
import io.tidemark.node.register.transaction.OpenRequest.Item;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.register.transaction.TransactionService.Page;
import io.tidemark.node.register.transaction.TransactionStatus;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Enforces namespace permissions on transactions, for every protocol. Changing a transaction
 * requires {@code issue} in its whole {@link TransactionScope}; reading one requires {@code read}
 * or {@code issue}.
 */
public final class GuardedTransactions {

  private final TransactionService transactions;
  private final NamespaceGuard guard;

  /** Wraps a service that does not check permissions itself. */
  public GuardedTransactions(TransactionService transactions, Admission admission) {
    this.transactions = transactions;
    this.guard = new NamespaceGuard(admission);
  }

  public TransactionStatus reserve(RequestContext context, OpenRequest opening) {
    guard.require(
        context.caller(), Permission.ISSUE, opening.items().stream().map(Item::namespace).toList());
    for (Item item : opening.items()) {
      if (item.corrects() != null) {
        guard.requireReadOrIssue(context.caller(), List.of(item.corrects().namespace()));
      }
    }
    TransactionStatus status = transactions.reserve(context, opening);
    // An imported transaction is replayed whichever namespaces the request names.
    return status.replayed() ? ifReadable(context, status) : status;
  }

  public TransactionStatus commit(
      RequestContext context, String id, boolean afterRestore, long attempt) {
    guard.require(context.caller(), Permission.ISSUE, transactions.scope(context, id));
    return transactions.commit(context, id, afterRestore, attempt);
  }

  public TransactionStatus voidTransaction(
      RequestContext context, String id, String reason, long attempt) {
    requireVoidable(context, id);
    return transactions.voidTransaction(context, id, reason, attempt);
  }

  public TransactionStatus voidUnlessShared(
      RequestContext context, String id, String reason, long attempt) {
    requireVoidable(context, id);
    return transactions.voidUnlessShared(context, id, reason, attempt);
  }

  /** Anyone may add to an early void, which binds only within the caller's own scope. */
  private void requireVoidable(RequestContext context, String id) {
    TransactionScope scope = transactions.scope(context, id);
    guard.require(
        context.caller(),
        Permission.ISSUE,
        scope.voiders().isEmpty() ? scope : TransactionScope.NONE);
  }

  public TransactionStatus cancel(RequestContext context, String id, String reason) {
    guard.require(context.caller(), Permission.ISSUE, transactions.scope(context, id));
    return transactions.cancel(context, id, reason);
  }

  public TransactionStatus get(RequestContext context, String id) {
    return ifReadable(context, transactions.get(context, id));
  }

  private TransactionStatus ifReadable(RequestContext context, TransactionStatus status) {
    guard.requireReadOrIssue(context.caller(), status.scope());
    return status;
  }

  /** Checks the namespace filter. The wrapped service omits what the caller may not read. */
  public Page list(
      RequestContext context,
      @Nullable TransactionState state,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken) {
    guard.require(
        context.caller(), Permission.READ, namespace == null ? List.of() : List.of(namespace));
    return transactions.list(context, state, namespace, limit, pageToken);
  }
}
