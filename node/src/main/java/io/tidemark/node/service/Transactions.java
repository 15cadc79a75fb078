package io.tidemark.node.service;

import io.tidemark.core.Compensation;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.TransactionAttempts;
import io.tidemark.core.TransactionState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Numbers that belong to a transaction of the caller's. Every method blocks, up to the node's
 * deadline: call it from a virtual thread. Each of them can be called again and again, through any
 * node, and comes to the same.
 */
public interface Transactions {

  /** The most transactions of one page. */
  int PAGE_MAX = 1_000;

  /** Opens a transaction; one that expired is opened anew. */
  Answer<Standing> reserve(RequestContext context, Opening opening);

  /**
   * Says that its numbers are those of documents, and tells them.
   *
   * @param afterRestore whether somebody has made sure that the cluster of the backup gave it none,
   *     if it was open when the cluster was restored
   * @param attempt the only {@link Standing#attempt} to commit, or {@link TransactionAttempts#NONE}
   */
  Answer<Standing> commit(RequestContext context, String id, boolean afterRestore, long attempt);

  /** Commits whichever attempt is current. */
  default Answer<Standing> commit(RequestContext context, String id, boolean afterRestore) {
    return commit(context, id, afterRestore, TransactionAttempts.NONE);
  }

  /**
   * Says that there will be no documents. One that was not opened yet never will be, in the
   * namespaces in which the caller may issue.
   *
   * @param attempt the only {@link Standing#attempt} to void, or {@link TransactionAttempts#NONE}
   */
  Answer<Standing> annul(RequestContext context, String id, String reason, long attempt);

  /** Voids whichever attempt is current. */
  default Answer<Standing> annul(RequestContext context, String id, String reason) {
    return annul(context, id, reason, TransactionAttempts.NONE);
  }

  /** Says that the documents of a committed transaction are void. */
  Answer<Standing> cancel(RequestContext context, String id, String reason);

  /** How a transaction stands. */
  Answer<Standing> get(RequestContext context, String id);

  /**
   * The namespaces that a transaction has numbers of; none if there is no such transaction. For
   * whoever judges if the caller may touch it: they change only if it is opened again.
   */
  Answer<List<NamespaceName>> namespaces(RequestContext context, String id);

  /**
   * Transactions in the order of their ids.
   *
   * @param state which ones; null for all
   * @param namespace only those with numbers of it; null for all that the caller may see
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken what the page before gave as {@link Page#nextPageToken}
   */
  Answer<Page> list(
      RequestContext context,
      @Nullable TransactionState state,
      @Nullable NamespaceName namespace,
      int limit,
      Optional<String> pageToken);

  /**
   * What a transaction shall be.
   *
   * @param name by which it is known if it is opened again
   * @param ref what the caller calls the document; may be empty
   * @param life how long it may stay open
   * @param compensations to be called if it comes to nothing, the last one first
   */
  record Opening(
      Name name, List<Item> items, String ref, Duration life, List<Compensation> compensations) {

    public Opening {
      items = List.copyOf(items);
      compensations = List.copyOf(compensations);
    }
  }

  /** By what a transaction is known. */
  sealed interface Name {

    /** An id of the caller's own. */
    record Given(String id) implements Name {}

    /** The key of the request that opens it. */
    record ByKey(String key) implements Name {}

    /** Nothing: if it is opened again it is another one. */
    record Drawn() implements Name {}
  }

  /**
   * Numbers of one namespace.
   *
   * @param early whether they are needed at once, and not with the commit
   */
  record Item(NamespaceName namespace, int count, boolean early) {}

  /**
   * How a transaction stands.
   *
   * @param attempt identifies this opening; {@link TransactionAttempts#NONE} if it was never opened
   * @param expires when it ends by itself, as things are now; empty if it has ended
   * @param ended by replicated time
   * @param reason why it was voided or cancelled; may be empty
   * @param by who ended it, or opened it as long as nobody did
   * @param again whether it stood so before the call
   */
  record Standing(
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
      boolean again) {}

  /**
   * The numbers of one namespace.
   *
   * @param period that they are of; empty if the namespace never resets, and before they are known
   * @param ids empty before they are known
   */
  record Numbers(
      NamespaceName namespace,
      int count,
      boolean early,
      Optional<String> period,
      List<String> ids) {}

  /**
   * Some transactions in the order of their ids.
   *
   * @param nextPageToken empty on the last page
   */
  record Page(List<Standing> transactions, Optional<String> nextPageToken) {}
}
