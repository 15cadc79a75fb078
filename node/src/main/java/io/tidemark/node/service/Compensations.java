package io.tidemark.node.service;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Manages compensations: HTTP calls that undo a transaction's effects in other systems. Every
 * method can block until the request deadline, so call it from a virtual thread. Every method is
 * idempotent and can be retried on any node.
 */
public interface Compensations {

  /** The maximum page size. */
  int PAGE_MAX = 1_000;

  /**
   * Adds a compensation to an open transaction, unless it already has the same one.
   *
   * @param attempt the attempt that the transaction must be in, or {@link TransactionAttempts#NONE}
   */
  Result<CompensationStatus> register(
      RequestContext context, String transaction, Compensation call, long attempt);

  /** Returns the status of a compensation. */
  Result<CompensationStatus> get(RequestContext context, String id);

  /** Schedules an immediate call of a compensation that is dead or backing off after a failure. */
  Result<CompensationStatus> retry(RequestContext context, String id);

  /** Marks a compensation as unnecessary or as performed manually. */
  Result<CompensationStatus> dismiss(RequestContext context, String id, String reason);

  /**
   * Returns the namespaces of the compensation's transaction, or none if the compensation doesn't
   * exist. They are used for authorization, and never change.
   */
  Result<List<NamespaceName>> namespaces(RequestContext context, String id);

  /**
   * Lists the compensations that the caller may read, grouped by transaction.
   *
   * @param phase a filter; null for all
   * @param transaction a filter; null for all
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   */
  Result<Page> list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      int limit,
      Optional<String> pageToken);

  /** The progress of a compensation. */
  enum Phase {
    /** Its transaction is undecided. */
    REGISTERED,
    /** The call is scheduled or in progress. */
    PENDING,
    DONE,
    /** It failed too often and needs an operator. */
    DEAD,
    DISMISSED
  }

  /**
   * The status of a compensation.
   *
   * @param step 1 for the first one registered, which is called last
   * @param attempts the number of calls started
   * @param next the time of the next call; empty if unknown or if a call is in progress
   * @param status the HTTP status of the last response; 0 if there was none
   * @param detail why the last call failed or the compensation was dismissed; may be empty
   * @param by the principal that retried or dismissed it; may be empty
   * @param replayed whether the request was a replay and changed nothing
   */
  record CompensationStatus(
      String id,
      String transaction,
      int step,
      Phase phase,
      Compensation call,
      int attempts,
      Optional<Instant> next,
      int status,
      String detail,
      Instant changed,
      String by,
      boolean replayed) {}

  /**
   * A page of compensations.
   *
   * @param nextPageToken empty on the last page
   */
  record Page(List<CompensationStatus> compensations, Optional<String> nextPageToken) {}
}
