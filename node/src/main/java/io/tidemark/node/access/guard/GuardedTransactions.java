package io.tidemark.node.access.guard;

import io.tidemark.access.Permission;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces namespace permissions on transactions, for every protocol. Changing a transaction
 * requires {@code issue} in all its namespaces; reading one requires {@code read} or {@code issue}.
 */
public final class GuardedTransactions implements Transactions {

  private final Transactions transactions;
  private final NamespaceGuard guard;

  /** Wraps a service that does not check permissions itself. */
  public GuardedTransactions(Transactions transactions, Admission admission) {
    this.transactions = transactions;
    this.guard = new NamespaceGuard(admission);
  }

  @Override
  public Result<TransactionStatus> reserve(RequestContext context, OpenRequest opening) {
    return guard.require(
        context.caller(),
        Permission.ISSUE,
        Result.of(opening.items().stream().map(Item::namespace).toList()),
        () -> replayIfReadable(context, transactions.reserve(context, opening)));
  }

  /** An imported transaction is replayed whichever namespaces the request names. */
  private Result<TransactionStatus> replayIfReadable(
      RequestContext context, Result<TransactionStatus> result) {
    return result instanceof Result.Success<TransactionStatus>(TransactionStatus status)
            && status.replayed()
        ? ifReadable(context, result)
        : result;
  }

  @Override
  public Result<TransactionStatus> commit(
      RequestContext context, String id, boolean afterRestore, long attempt) {
    return change(context, id, () -> transactions.commit(context, id, afterRestore, attempt));
  }

  @Override
  public Result<TransactionStatus> annul(
      RequestContext context, String id, String reason, long attempt) {
    return change(context, id, () -> transactions.annul(context, id, reason, attempt));
  }

  @Override
  public Result<TransactionStatus> cancel(RequestContext context, String id, String reason) {
    return change(context, id, () -> transactions.cancel(context, id, reason));
  }

  private Result<TransactionStatus> change(
      RequestContext context, String id, Supplier<Result<TransactionStatus>> operation) {
    return guard.require(
        context.caller(), Permission.ISSUE, transactions.namespaces(context, id), operation);
  }

  @Override
  public Result<TransactionStatus> get(RequestContext context, String id) {
    return ifReadable(context, transactions.get(context, id));
  }

  private Result<TransactionStatus> ifReadable(
      RequestContext context, Result<TransactionStatus> result) {
    return result instanceof Result.Success<TransactionStatus>(TransactionStatus found)
        ? guard.requireReadOrIssue(
            context.caller(),
            Result.of(found.numbers().stream().map(Numbers::namespace).toList()),
            () -> result)
        : result;
  }

  @Override
  public Result<List<NamespaceName>> namespaces(RequestContext context, String id) {
    Result<List<NamespaceName>> namespaces = transactions.namespaces(context, id);
    return guard.requireReadOrIssue(context.caller(), namespaces, () -> namespaces);
  }

  /** Checks the namespace filter. The wrapped service omits what the caller may not read. */
  @Override
  public Result<Page> list(
      RequestContext context,
      @Nullable TransactionState state,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken) {
    return guard.require(
        context.caller(),
        Permission.READ,
        Result.of(namespace == null ? List.of() : List.of(namespace)),
        () -> transactions.list(context, state, namespace, limit, pageToken));
  }
}
