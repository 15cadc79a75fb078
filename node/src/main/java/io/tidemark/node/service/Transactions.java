package io.tidemark.node.service;

import io.tidemark.core.compensation.Compensation;
import io.tidemark.core.transaction.TransactionAttempts;
import io.tidemark.core.transaction.TransactionState;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ties IDs to the outcome of a caller's transaction. Every method can block until the request
 * deadline, so call it from a virtual thread. Every method is idempotent and can be retried on any
 * node.
 */
public interface Transactions {

  /** The maximum page size. */
  int PAGE_MAX = 1_000;

  /** Opens a transaction, or reopens one that expired. */
  Result<TransactionStatus> reserve(RequestContext context, OpenRequest opening);

  /**
   * Commits a transaction and returns its numbers, which now belong to documents.
   *
   * @param afterRestore for a transaction that was open when the cluster was restored: whether the
   *     caller has verified that the original cluster assigned it no numbers
   * @param attempt the only {@link TransactionStatus#attempt} to commit, or {@link
   *     TransactionAttempts#NONE}
   */
  Result<TransactionStatus> commit(
      RequestContext context, String id, boolean afterRestore, long attempt);

  /** Commits whichever attempt is current. */
  default Result<TransactionStatus> commit(
      RequestContext context, String id, boolean afterRestore) {
    return commit(context, id, afterRestore, TransactionAttempts.NONE);
  }

  /**
   * Voids a transaction. If it was not opened yet, it can no longer be opened in the namespaces in
   * which the caller may issue.
   *
   * @param attempt the only {@link TransactionStatus#attempt} to void, or {@link
   *     TransactionAttempts#NONE}
   */
  Result<TransactionStatus> annul(RequestContext context, String id, String reason, long attempt);

  /** Voids whichever attempt is current. */
  default Result<TransactionStatus> annul(RequestContext context, String id, String reason) {
    return annul(context, id, reason, TransactionAttempts.NONE);
  }

  /** Cancels a committed transaction, marking its documents as void. */
  Result<TransactionStatus> cancel(RequestContext context, String id, String reason);

  /** Returns the status of a transaction. */
  Result<TransactionStatus> get(RequestContext context, String id);

  /**
   * Returns the namespaces of a transaction, or none if it doesn't exist. They are used for
   * authorization, and change only if the transaction is reopened.
   */
  Result<List<NamespaceName>> namespaces(RequestContext context, String id);

  /**
   * Lists transactions, ordered by id, except for a long history in an encrypted store.
   *
   * @param state a filter; null for all
   * @param namespace a filter; null for all that the caller may read
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken the previous page's {@link Page#nextPageToken}
   */
  Result<Page> list(
      RequestContext context,
      @Nullable TransactionState state,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken);

  /**
   * A request to open a transaction.
   *
   * @param name identifies the transaction when the request is retried
   * @param ref the caller's name for the document; may be empty
   * @param life how long it may stay open
   * @param compensations called in reverse order if the transaction is aborted
   */
  record OpenRequest(
      Name name, List<Item> items, String ref, Duration life, List<Compensation> compensations) {

    public OpenRequest {
      items = List.copyOf(items);
      compensations = List.copyOf(compensations);
    }
  }

  /** How the id of a transaction is chosen. */
  sealed interface Name {

    /** The caller supplies the id. */
    record Given(String id) implements Name {}

    /** The id is derived from the request's idempotency key. */
    record ByKey(String key) implements Name {}

    /** The node generates the id, so a retry opens another transaction. */
    record Generated() implements Name {}
  }

  /**
   * The numbers requested from one namespace.
   *
   * @param early whether they are assigned when the transaction opens rather than when it commits
   * @param date the date of the document; null for the day on which the numbers are assigned
   * @param series empty if there is none
   */
  record Item(
      NamespaceName namespace,
      int count,
      boolean early,
      @Nullable DocumentDate date,
      String series) {

    /** Creates an item of the current period, without a series. */
    public Item(NamespaceName namespace, int count, boolean early) {
      this(namespace, count, early, null, "");
    }
  }

  /**
   * The status of a transaction.
   *
   * @param attempt identifies this opening; {@link TransactionAttempts#NONE} if it was never opened
   * @param expires the current estimate of when it expires; empty if it has ended
   * @param ended when it ended, in replicated time
   * @param reason why it was voided or cancelled; may be empty
   * @param by the principal that ended it or, until then, the one that opened it
   * @param replayed whether the request was a replay and changed nothing
   */
  record TransactionStatus(
      String id,
      long attempt,
      TransactionState state,
      String ref,
      Instant opened,
      Optional<Instant> expires,
      Optional<Instant> ended,
      String reason,
      String by,
      List<Numbers> numbers,
      boolean replayed) {}

  /**
   * The numbers of one namespace.
   *
   * @param period their period; empty if the namespace never resets, or until they are assigned
   * @param ids empty until they are assigned
   */
  record Numbers(
      NamespaceName namespace,
      int count,
      boolean early,
      Optional<String> period,
      List<String> ids,
      Optional<String> series,
      Optional<String> date) {

    /** Creates numbers without a series or a date. */
    public Numbers(
        NamespaceName namespace,
        int count,
        boolean early,
        Optional<String> period,
        List<String> ids) {
      this(namespace, count, early, period, ids, Optional.empty(), Optional.empty());
    }
  }

  /**
   * A page of transactions.
   *
   * @param nextPageToken empty on the last page
   */
  record Page(List<TransactionStatus> transactions, Optional<String> nextPageToken) {}
}
