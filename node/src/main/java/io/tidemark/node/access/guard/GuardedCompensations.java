package io.tidemark.node.access.guard;

import io.tidemark.access.Permission;
import io.tidemark.core.compensation.Compensation;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.register.compensation.CompensationService.CompensationStatus;
import io.tidemark.node.register.compensation.CompensationService.Page;
import io.tidemark.node.register.compensation.CompensationService.Phase;
import io.tidemark.node.register.transaction.TransactionService;
import io.tidemark.node.service.Admission;
import io.tidemark.node.service.request.RequestContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Enforces namespace permissions on compensations, for every protocol. The caller needs the
 * permission in the whole scope of the transaction: {@code issue} to register a compensation,
 * {@code manage} to retry or dismiss it, and {@code read} or {@code issue} to read it.
 */
public final class GuardedCompensations {

  private final CompensationService compensations;
  private final TransactionService transactions;
  private final NamespaceGuard guard;

  /**
   * Wraps a service that does not check permissions itself.
   *
   * @param transactions the unguarded service, used to look up the scope of a transaction
   */
  public GuardedCompensations(
      CompensationService compensations, TransactionService transactions, Admission admission) {
    this.compensations = compensations;
    this.transactions = transactions;
    this.guard = new NamespaceGuard(admission);
  }

  public CompensationStatus register(
      RequestContext context, String transaction, Compensation call, long attempt) {
    guard.require(context.caller(), Permission.ISSUE, transactions.scope(context, transaction));
    return compensations.register(context, transaction, call, attempt);
  }

  public CompensationStatus get(RequestContext context, String id) {
    guard.requireReadOrIssue(context.caller(), compensations.scope(context, id));
    return compensations.get(context, id);
  }

  public CompensationStatus retry(RequestContext context, String id) {
    guard.require(context.caller(), Permission.MANAGE, compensations.scope(context, id));
    return compensations.retry(context, id);
  }

  public CompensationStatus dismiss(RequestContext context, String id, String reason) {
    guard.require(context.caller(), Permission.MANAGE, compensations.scope(context, id));
    return compensations.dismiss(context, id, reason);
  }

  /** Needs no check, because the wrapped service omits what the caller may not read. */
  public Page list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      boolean failing,
      int limit,
      Optional<String> pageToken) {
    return compensations.list(context, phase, transaction, failing, limit, pageToken);
  }
}
