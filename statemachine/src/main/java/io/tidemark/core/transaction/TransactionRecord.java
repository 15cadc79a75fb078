package io.tidemark.core.transaction;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.TableId;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction: numbers that are assigned to a document all together or not at all.
 *
 * @param endMillis when it expires or, once it has ended, may be deleted, in {@linkplain
 *     AgeRecord#servedMillis served time}
 * @param saga identifies its compensations, as in {@link CompensationKey}; empty if it has none
 * @param voidScopes the scopes of the callers that voided it before it was opened; otherwise empty
 */
public record TransactionRecord(
    String id,
    TransactionState state,
    List<TransactionItem> items,
    Opening opening,
    long endMillis,
    Ending ending,
    String saga,
    List<IssueScope> voidScopes) {

  /**
   * How a transaction began.
   *
   * @param ref the caller's name for the document; may be empty
   * @param millis replicated time
   * @param owner as in {@link TransactionScope}
   * @param reopened whether an earlier attempt expired, whose worker may still be running
   */
  public record Opening(
      String ref, long millis, Origin origin, IssueScope owner, boolean reopened) {

    /** Creates the opening of a first attempt without an owner. */
    public Opening(String ref, long millis, Origin origin) {
      this(ref, millis, origin, IssueScope.UNSTATED, false);
    }

    /** Returns a copy that commands can end without naming its attempt. */
    public Opening asFirstAttempt() {
      return new Opening(ref, millis, origin, owner, false);
    }
  }

  /**
   * How a transaction ended.
   *
   * @param millis replicated time; 0 while it is open
   * @param reason why it was voided or cancelled; may be empty
   * @param by the principal that ended it, or else the one that opened it
   * @param commit when and by whom a cancelled transaction was committed; otherwise null
   * @param confirmed whether imported rows implied its cancellation, and a client has requested it
   *     since
   */
  public record Ending(
      long millis, String reason, String by, @Nullable Commit commit, boolean confirmed) {

    /** Creates an ending that nobody has confirmed. */
    public Ending(long millis, String reason, String by, @Nullable Commit commit) {
      this(millis, reason, by, commit, false);
    }

    /** Returns the ending of a transaction that is still undecided. */
    public static Ending pending(String openedBy) {
      return new Ending(0, "", openedBy, null);
    }
  }

  /** How the row came about. */
  public enum Origin {
    OPENED,
    /** It was opened again while it was open, so several workers may be running this attempt. */
    SHARED,
    /** It was voided before it was opened. */
    EARLY_VOID,
    /** An import recorded it as committed or cancelled. */
    IMPORTED;

    /** Returns the origin of a row that doesn't state one. */
    public static Origin impliedBy(List<TransactionItem> items) {
      return items.isEmpty() ? EARLY_VOID : OPENED;
    }
  }

  /** When, in replicated time, and by whom a transaction was committed. */
  public record Commit(long millis, String by) {}

  static final long ROWS_MAX = 10_000_000;

  /** Where these records are stored. */
  public static final TableId<TransactionKey, TransactionRecord> TABLE =
      new TableId<>("transactions", 25, FeatureLevel.TRANSACTIONS, ROWS_MAX);

  /** The longest that a transaction can stay open. */
  public static final long OPEN_MILLIS_MAX = 30 * 86_400_000L;

  /** The minimum retention of a voided or expired transaction. */
  public static final long KEPT_MILLIS = 86_400_000L;

  /** How long a committed or cancelled transaction keeps its note, at least. */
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

  /** Returns a copy with this saga id. */
  TransactionRecord with(String name) {
    return new TransactionRecord(id, state, items, opening, endMillis, ending, name, voidScopes);
  }

  /** Returns a copy that is retained until this time. */
  TransactionRecord keptUntil(long millis) {
    return new TransactionRecord(id, state, items, opening, millis, ending, saga, voidScopes);
  }

  /** Returns a copy with what an import has filled in. */
  TransactionRecord amended(List<TransactionItem> otherItems, String reason) {
    Ending next =
        new Ending(ending.millis(), reason, ending.by(), ending.commit(), ending.confirmed());
    return new TransactionRecord(id, state, otherItems, opening, endMillis, next, saga, voidScopes);
  }

  /** Returns a copy whose cancellation no import can reverse. */
  TransactionRecord confirmed() {
    Ending next = new Ending(ending.millis(), ending.reason(), ending.by(), ending.commit(), true);
    return new TransactionRecord(id, state, items, opening, endMillis, next, saga, voidScopes);
  }

  /** Returns how many IDs it has or waits for. */
  public int idCount() {
    return items.stream().mapToInt(TransactionItem::count).sum();
  }

  /** Returns a copy with another origin. */
  TransactionRecord withOrigin(Origin other) {
    Opening next =
        new Opening(opening.ref(), opening.millis(), other, opening.owner(), opening.reopened());
    return new TransactionRecord(id, state, items, next, endMillis, ending, saga, voidScopes);
  }

  /**
   * Returns the copy that is kept for as long as its documents: without its note and its deadline.
   */
  TransactionRecord archived() {
    Opening bare =
        new Opening("", opening.millis(), opening.origin(), opening.owner(), opening.reopened());
    return new TransactionRecord(id, state, items, bare, NEVER_MILLIS, ending, "", voidScopes);
  }

  /** Returns whether only its IDs and its outcome are left. Such a row has no {@link #deadline}. */
  public boolean isArchived() {
    return !isUndecided() && endMillis == NEVER_MILLIS;
  }

  /** Returns whether its IDs belong to documents. */
  public boolean hasDocuments() {
    return state == TransactionState.COMMITTED || state == TransactionState.CANCELLED;
  }

  /** Returns the commit of a transaction that {@linkplain #hasDocuments has documents}. */
  public Commit committed() {
    if (ending.commit() != null) {
      return ending.commit();
    }
    // Below feature level 6, cancelling overwrote both.
    return state == TransactionState.CANCELLED
        ? new Commit(opening.millis(), "")
        : new Commit(ending.millis(), ending.by());
  }

  /** Returns a copy that was also voided by a caller with this scope. */
  TransactionRecord voidedIn(IssueScope scope) {
    List<IssueScope> scopes =
        Stream.concat(voidScopes.stream().filter(old -> !scope.covers(old)), Stream.of(scope))
            .toList();
    return new TransactionRecord(id, state, items, opening, endMillis, ending, saga, scopes);
  }

  /** Returns a copy that doesn't say who ended it, or why. */
  TransactionRecord withAnonymousEnding() {
    Ending next = new Ending(ending.millis(), "", "", null);
    return new TransactionRecord(id, state, items, opening, endMillis, next, saga, voidScopes);
  }

  /** Returns the namespaces that it belongs to. */
  public TransactionScope scope() {
    return new TransactionScope(
        items.stream().map(TransactionItem::namespace).distinct().toList(),
        items.isEmpty() ? opening.owner() : IssueScope.UNSTATED, // An import can add items.
        voidScopes);
  }

  /** Returns false if it was voided before it was opened. */
  public boolean wasOpened() {
    return opening.origin() != Origin.EARLY_VOID;
  }

  /** Returns whether this attempt was opened more than once. */
  public boolean isShared() {
    return opening.origin() == Origin.SHARED;
  }

  /** Identifies this opening of the transaction; see {@link TransactionAttempts}. */
  public long attempt() {
    return wasOpened() ? opening.millis() : TransactionAttempts.NONE;
  }

  /** Returns whether it is still waiting for a commit or a void. */
  public boolean isUndecided() {
    return state == TransactionState.OPEN || state == TransactionState.UNKNOWN;
  }

  /** Returns the item whose numbers include this value, or null. */
  public @Nullable TransactionItem itemWith(LineKey line, long value) {
    for (TransactionItem item : items) {
      if (item.line(line.tenant()).equals(line)
          && item.numbers().range().first() <= value
          && value < item.numbers().range().end()) {
        return item;
      }
    }
    return null;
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
