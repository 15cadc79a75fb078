package io.tidemark.node.access.guard;

import io.tidemark.access.Permission;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.Compensations;
import io.tidemark.node.service.Transactions;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Enforces namespace permissions on compensations, for every protocol. The caller needs the
 * permission in all namespaces of the transaction: {@code issue} to register a compensation, {@code
 * manage} to retry or dismiss it, and {@code read} or {@code issue} to read it.
 */
public final class GuardedCompensations implements Compensations {

  private final Compensations compensations;
  private final Transactions transactions;
  private final NamespaceGuard guard;

  /**
   * Wraps a service that does not check permissions itself.
   *
   * @param transactions the unguarded service, used to look up the namespaces of a transaction
   */
  public GuardedCompensations(
      Compensations compensations, Transactions transactions, Admission admission) {
    this.compensations = compensations;
    this.transactions = transactions;
    this.guard = new NamespaceGuard(admission);
  }

  @Override
  public Result<CompensationStatus> register(
      RequestContext context, String transaction, Compensation call, long attempt) {
    return guard.require(
        context.caller(),
        Permission.ISSUE,
        transactions.namespaces(context, transaction),
        () -> compensations.register(context, transaction, call, attempt));
  }

  @Override
  public Result<CompensationStatus> get(RequestContext context, String id) {
    return guard.requireReadOrIssue(
        context.caller(),
        compensations.namespaces(context, id),
        () -> compensations.get(context, id));
  }

  @Override
  public Result<CompensationStatus> retry(RequestContext context, String id) {
    return manage(context, id, () -> compensations.retry(context, id));
  }

  @Override
  public Result<CompensationStatus> dismiss(RequestContext context, String id, String reason) {
    return manage(context, id, () -> compensations.dismiss(context, id, reason));
  }

  private Result<CompensationStatus> manage(
      RequestContext context, String id, Supplier<Result<CompensationStatus>> operation) {
    return guard.require(
        context.caller(), Permission.MANAGE, compensations.namespaces(context, id), operation);
  }

  @Override
  public Result<List<NamespaceName>> namespaces(RequestContext context, String id) {
    Result<List<NamespaceName>> namespaces = compensations.namespaces(context, id);
    return guard.requireReadOrIssue(context.caller(), namespaces, () -> namespaces);
  }

  /** Needs no check, because the wrapped service omits what the caller may not read. */
  @Override
  public Result<Page> list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      int limit,
      Optional<String> pageToken) {
    return compensations.list(context, phase, transaction, limit, pageToken);
  }
}
