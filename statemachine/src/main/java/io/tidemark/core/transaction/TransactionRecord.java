package io.tidemark.core.transaction;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.stream.Stream;

/**
 * A transaction: numbers that are assigned to a document all together or not at all.
 *
 * @param items empty if it was voided before it was opened
 * @param ref the caller's name for the document; may be empty
 * @param openedMillis replicated time
 * @param endMillis when it expires or, once it has ended, may be deleted, in {@linkplain
 *     AgeRecord#servedMillis served time}
 * @param endedMillis replicated time; 0 while it is open
 * @param reason why it was voided or cancelled; may be empty
 * @param by the principal that ended it, or else the one that opened it
 * @param saga identifies its compensations, as in {@link CompensationKey}; empty if it has none
 * @param voidScopes the scopes of the callers that voided it before it was opened; otherwise empty
 */
public record TransactionRecord(
    String id,
    TransactionState state,
    List<TransactionItem> items,
    String ref,
    long openedMillis,
    long endMillis,
    long endedMillis,
    String reason,
    String by,
    String saga,
    List<IssueScope> voidScopes) {

  static final long ROWS_MAX = 10_000_000;

  /** Where these records are stored. */
  public static final TableId<TransactionKey, TransactionRecord> TABLE =
      new TableId<>("transactions", 25, FeatureLevel.ACCESS, ROWS_MAX);

  /** The longest that a transaction can stay open. */
  public static final long OPEN_MILLIS_MAX = 30 * 86_400_000L;

  /** The minimum retention of a voided or expired transaction. */
  public static final long KEPT_MILLIS = 86_400_000L;

  /** The minimum retention of a committed or cancelled transaction. */
  public static final long NUMBERS_KEPT_MILLIS = 7 * 86_400_000L;

  /** The additional retention while there is room. */
  public static final long KEPT_MILLIS_MAX = 400 * 86_400_000L;

  /** The deadline of a transaction that must be ended manually. */
  public static final long NEVER_MILLIS = Long.MAX_VALUE;

  /** The maximum length of a reason. */
  public static final int REASON_LENGTH_MAX = 255;

  public TransactionRecord {
    items = List.copyOf(items);
    voidScopes = List.copyOf(voidScopes);
  }

  /** A transaction without void scopes. */
  public TransactionRecord(
      String id,
      TransactionState state,
      List<TransactionItem> items,
      String ref,
      long openedMillis,
      long endMillis,
      long endedMillis,
      String reason,
      String by,
      String saga) {
    this(id, state, items, ref, openedMillis, endMillis, endedMillis, reason, by, saga, List.of());
  }

  /** A transaction without compensations. */
  public TransactionRecord(
      String id,
      TransactionState state,
      List<TransactionItem> items,
      String ref,
      long openedMillis,
      long endMillis,
      long endedMillis,
      String reason,
      String by) {
    this(id, state, items, ref, openedMillis, endMillis, endedMillis, reason, by, "");
  }

  /** Returns a copy with this saga id. */
  TransactionRecord with(String name) {
    return new TransactionRecord(
        id, state, items, ref, openedMillis, endMillis, endedMillis, reason, by, name, voidScopes);
  }

  /** Returns a copy that is retained until this time. */
  TransactionRecord keptUntil(long millis) {
    return new TransactionRecord(
        id, state, items, ref, openedMillis, millis, endedMillis, reason, by, saga, voidScopes);
  }

  /** Returns a copy that was also voided by a caller with this scope. */
  TransactionRecord voidedIn(IssueScope scope) {
    List<IssueScope> scopes =
        Stream.concat(voidScopes.stream().filter(old -> !scope.covers(old)), Stream.of(scope))
            .toList();
    return new TransactionRecord(
        id, state, items, ref, openedMillis, endMillis, endedMillis, reason, by, saga, scopes);
  }

  /** Returns false if it was voided before it was opened. */
  public boolean wasOpened() {
    return !items.isEmpty();
  }

  /** Identifies this opening of the transaction; see {@link TransactionAttempts}. */
  public long attempt() {
    return wasOpened() ? openedMillis : TransactionAttempts.NONE;
  }

  /** Returns whether it is still waiting for a commit or a void. */
  public boolean isUndecided() {
    return state == TransactionState.OPEN || state == TransactionState.UNKNOWN;
  }

  /**
   * Returns the state at a served time. An open transaction is expired as soon as its deadline
   * passes.
   */
  public TransactionState stateAt(long servedMillis) {
    return state == TransactionState.OPEN && endMillis <= servedMillis
        ? TransactionState.EXPIRED
        : state;
  }

  /** Returns the minimum retention for a final state. */
  static long keptMillis(TransactionState end) {
    return end == TransactionState.COMMITTED || end == TransactionState.CANCELLED
        ? NUMBERS_KEPT_MILLIS
        : KEPT_MILLIS;
  }

  public TransactionDeadline deadline(TenantId tenant) {
    return new TransactionDeadline(!isUndecided(), endMillis, new TransactionKey(tenant, id));
  }
}
