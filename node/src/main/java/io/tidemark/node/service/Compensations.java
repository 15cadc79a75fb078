package io.tidemark.node.service;

import io.tidemark.core.Compensation;
import io.tidemark.core.NamespaceName;
import io.tidemark.core.TransactionAttempts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Calls that undo what a transaction has done elsewhere. Every method blocks, up to the node's
 * deadline: call it from a virtual thread. Each of them can be called again and again, through any
 * node, and comes to the same.
 */
public interface Compensations {

  /** The most compensations of one page. */
  int PAGE_MAX = 1_000;

  /**
   * Adds a call to an open transaction; one that it has already is not added again.
   *
   * @param attempt the only attempt of the transaction to add it to, or {@link
   *     TransactionAttempts#NONE}
   */
  Answer<Standing> register(
      RequestContext context, String transaction, Compensation call, long attempt);

  /** How a compensation stands. */
  Answer<Standing> get(RequestContext context, String id);

  /** Has one called at once that is dead, or waits after a failure. */
  Answer<Standing> retry(RequestContext context, String id);

  /** Says that one is not needed, or was made by hand. */
  Answer<Standing> dismiss(RequestContext context, String id, String reason);

  /**
   * The namespaces of the transaction that a compensation belongs to; none if there is no such
   * compensation. For whoever judges if the caller may touch it: they never change.
   */
  Answer<List<NamespaceName>> namespaces(RequestContext context, String id);

  /**
   * Compensations that the caller may see; those of one transaction are neighbours.
   *
   * @param phase which ones; null for all
   * @param transaction only those of it; null for all
   * @param limit 1 to {@link #PAGE_MAX}
   * @param pageToken what the page before gave as {@link Page#nextPageToken}
   */
  Answer<Page> list(
      RequestContext context,
      @Nullable Phase phase,
      @Nullable String transaction,
      int limit,
      Optional<String> pageToken);

  /** How far a compensation is. */
  enum Phase {
    /** Its transaction is undecided. */
    REGISTERED,
    /** It is to be made, or is being made. */
    PENDING,
    DONE,
    /** It has failed too often, and waits for a person. */
    DEAD,
    DISMISSED
  }

  /**
   * How a compensation stands.
   *
   * @param step 1 for the one that was registered first, and is called last
   * @param attempts how many calls were begun
   * @param next when it is called next; empty if nobody can say, or it is being called
   * @param status of the last answer; 0 if there was none
   * @param detail why the last call failed or the compensation was dismissed; may be empty
   * @param by who had it tried again or dismissed it; may be empty
   * @param again whether it stood so before the call
   */
  record Standing(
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
      boolean again) {}

  /**
   * Some compensations.
   *
   * @param nextPageToken empty on the last page
   */
  record Page(List<Standing> compensations, Optional<String> nextPageToken) {}
}
