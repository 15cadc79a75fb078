package io.tidemark.core.transaction;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.stream.Stream;

/**
 * Numbers that are a document's all together, or none's.
 *
 * @param items empty for one that was voided before it began
 * @param ref what the caller calls the document; may be empty
 * @param openedMillis by replicated time
 * @param endMillis when it expires or, once it has ended, may be forgotten: by {@linkplain
 *     AgeRecord#servedMillis served time}
 * @param endedMillis by replicated time; 0 while it is open
 * @param reason why it was voided or cancelled; may be empty
 * @param by who ended it, or opened it as long as nobody did
 * @param saga what its compensations have in common, as in {@link CompensationKey}; empty if it has
 *     none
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

  /** How long it is known at least how a transaction ended. */
  public static final long KEPT_MILLIS = 86_400_000L;

  /** How long it is known at least which numbers documents have. */
  public static final long NUMBERS_KEPT_MILLIS = 7 * 86_400_000L;

  /** How much longer all that is known if there is room. */
  public static final long KEPT_MILLIS_MAX = 400 * 86_400_000L;

  /** The end of a transaction that only a person can end. */
  public static final long NEVER_MILLIS = Long.MAX_VALUE;

  /** The most characters of a reason. */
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

  /** The same with compensations. */
  TransactionRecord with(String name) {
    return new TransactionRecord(
        id, state, items, ref, openedMillis, endMillis, endedMillis, reason, by, name, voidScopes);
  }

  /** The same, known for longer. */
  TransactionRecord keptUntil(long millis) {
    return new TransactionRecord(
        id, state, items, ref, openedMillis, millis, endedMillis, reason, by, saga, voidScopes);
  }

  /** The same, also voided by a caller with this scope. */
  TransactionRecord voidedIn(IssueScope scope) {
    List<IssueScope> scopes =
        Stream.concat(voidScopes.stream().filter(old -> !scope.covers(old)), Stream.of(scope))
            .toList();
    return new TransactionRecord(
        id, state, items, ref, openedMillis, endMillis, endedMillis, reason, by, saga, scopes);
  }

  /** False if it was voided before anybody opened it. */
  public boolean wasOpened() {
    return !items.isEmpty();
  }

  /** Identifies this opening of the transaction; see {@link TransactionAttempts}. */
  public long attempt() {
    return wasOpened() ? openedMillis : TransactionAttempts.NONE;
  }

  /** Whether somebody can still commit or void it. */
  public boolean isUndecided() {
    return state == TransactionState.OPEN || state == TransactionState.UNKNOWN;
  }

  /** How it stands at a moment of served time: one whose time has come is over at once. */
  public TransactionState stateAt(long servedMillis) {
    return state == TransactionState.OPEN && endMillis <= servedMillis
        ? TransactionState.EXPIRED
        : state;
  }

  /** How long the end is known at least. */
  static long keptMillis(TransactionState end) {
    return end == TransactionState.COMMITTED || end == TransactionState.CANCELLED
        ? NUMBERS_KEPT_MILLIS
        : KEPT_MILLIS;
  }

  public TransactionDeadline deadline(TenantId tenant) {
    return new TransactionDeadline(!isUndecided(), endMillis, new TransactionKey(tenant, id));
  }
}
