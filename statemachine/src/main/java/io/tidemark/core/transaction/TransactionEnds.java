package io.tidemark.core.transaction;

import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.transaction.TransactionRecord.Ending;
import io.tidemark.core.value.FeatureLevel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ends, expires and deletes transactions.
 *
 * <ol>
 *   <li>Expiry depends only on the deadline, not on when it is noticed. Later commands record a few
 *       expiries at a time.
 *   <li>An ended transaction is kept for at least {@link TransactionRecord#keptMillis}, and longer
 *       while there is room. One that was committed is then archived, and lasts as long as its
 *       documents.
 * </ol>
 */
public final class TransactionEnds {

  /** How many transactions a clock report may expire or delete. */
  public static final int COUNT_BY_CLOCK_MAX = 100;

  /** How many a new transaction may expire or delete, so that deletion outpaces growth. */
  static final int COUNT_MAX = 3;

  private TransactionEnds() {}

  /** Returns the stored transaction or null, expiring it first if its deadline has passed. */
  static @Nullable TransactionRecord current(Transition transition, TransactionKey key) {
    TransactionRecord stored = transition.view().table(TransactionRecord.TABLE).get(key);
    return stored != null
            && stored.stateAt(transition.servedMillis()) == TransactionState.EXPIRED
            && stored.state() == TransactionState.OPEN
        ? expire(transition, key, stored)
        : stored;
  }

  /** Expires overdue transactions, and deletes ended ones that are past their retention. */
  public static void expireOverdue(Transition transition, int countMax) {
    long served = transition.servedMillis();
    for (TransactionDeadline end : over(transition, false, served, countMax)) {
      expire(transition, end.transaction(), stored(transition, end.transaction()));
    }
    long kept = TransactionLimits.hasSpareRoom(transition) ? TransactionRecord.KEPT_MILLIS_MAX : 0;
    for (TransactionDeadline end : over(transition, true, served - kept, countMax)) {
      deleteUnlessNeeded(transition, end.transaction(), stored(transition, end.transaction()));
    }
  }

  /** Returns the earliest deadlines that have passed, of either ended or undecided transactions. */
  private static List<TransactionDeadline> over(
      Transition transition, boolean ended, long millis, int countMax) {
    List<TransactionDeadline> over = new ArrayList<>();
    transition
        .view()
        .table(TransactionDeadline.TABLE)
        .scan(
            TransactionDeadline.first(ended),
            (end, row) ->
                end.over() == ended
                    && end.endMillis() <= millis
                    && over.add(end)
                    && over.size() < countMax);
    return over;
  }

  private static TransactionRecord stored(Transition transition, TransactionKey key) {
    TransactionRecord stored = transition.view().table(TransactionRecord.TABLE).get(key);
    if (stored == null) {
      throw new BrokenInvariantException(
          "transaction %s has an end, but is missing".formatted(key));
    }
    return stored;
  }

  private static TransactionRecord expire(
      Transition transition, TransactionKey key, TransactionRecord known) {
    release(transition, key, known, GapRecord.Cause.EXPIRED, "", "");
    recordExpiry(transition, key);
    return replace(
        transition, key, known, TransactionState.EXPIRED, known.items(), "", known.ending().by());
  }

  /**
   * Archives or deletes a transaction, or extends its retention if it has unfinished compensations.
   */
  private static void deleteUnlessNeeded(
      Transition transition, TransactionKey key, TransactionRecord known) {
    if (CompensationRules.isUnfinished(transition, key.tenant(), known.saga())) {
      transition.delete(TransactionDeadline.TABLE, known.deadline(key.tenant()), OneRow.KEY);
      put(
          transition,
          key,
          known.keptUntil(transition.servedMillis() + TransactionRecord.KEPT_MILLIS));
    } else if (transition.featureLevel() >= FeatureLevel.TRANSACTION_ARCHIVE
        && known.hasDocuments()
        && !hasOnlyExpiredDocuments(transition, key, known)) {
      deleteDeadline(transition, key, known);
      transition.put(TransactionRecord.TABLE, key, known.archived());
    } else {
      delete(transition, key, known);
    }
  }

  /** Deletes an archived transaction if all its namespaces have expired its documents. */
  public static void deleteIfExpired(Transition transition, TransactionKey key) {
    TransactionRecord known = transition.view().table(TransactionRecord.TABLE).get(key);
    if (known != null && known.isArchived() && hasOnlyExpiredDocuments(transition, key, known)) {
      delete(transition, key, known);
    }
  }

  private static boolean hasOnlyExpiredDocuments(
      Transition transition, TransactionKey key, TransactionRecord known) {
    return !known.items().isEmpty()
        && known.items().stream()
            .allMatch(item ->
                TransactionItems.namespaceOf(transition, key, item)
                    .hasExpired(
                        transition.view(),
                        known.committed().millis(),
                        transition.replicatedTimeMillis()));
  }

  private static void deleteDeadline(
      Transition transition, TransactionKey key, TransactionRecord known) {
    if (!known.isArchived()) {
      transition.delete(TransactionDeadline.TABLE, known.deadline(key.tenant()), OneRow.KEY);
    }
  }

  /** Deletes an ended transaction. Only the gap records of gapless sequences remain. */
  static void delete(Transition transition, TransactionKey key, TransactionRecord known) {
    for (TransactionItem item : known.items()) {
      if (item.isNumbered()) {
        transition.delete(TransactionOfValues.TABLE, item.last(key.tenant()));
        GapRules.deleteUnlessGapless(transition, key, item);
      }
      if (item.serial() != DocumentIndex.NO_SERIAL || !item.ids().isEmpty()) {
        DocumentIndex.remove(
            transition,
            TransactionItems.namespaceOf(transition, key, item),
            item.serial(),
            item.ids());
      }
    }
    TransactionItems.unlink(transition, key, known.items(), List.of());
    CompensationRules.deleteAll(transition, key.tenant(), known.saga());
    deleteDeadline(transition, key, known);
    transition.delete(TransactionRecord.TABLE, key, known);
  }

  /** Releases reserved capacity, and records gaps for the numbers that were already assigned. */
  static void release(
      Transition transition,
      TransactionKey key,
      TransactionRecord known,
      GapRecord.Cause cause,
      String reason,
      String by) {
    for (TransactionItem item : known.items()) {
      if (item.isNumbered()) {
        GapRules.explain(transition, key, item, cause, reason, by);
      } else if (!item.isAssigned() && known.state() == TransactionState.OPEN) {
        TransactionItems.releaseCapacity(transition, key, item);
      }
    }
  }

  static TransactionRecord replace(
      Transition transition,
      TransactionKey key,
      TransactionRecord known,
      TransactionState as,
      List<TransactionItem> items,
      String reason,
      String by) {
    TransactionCompensations.transactionEnded(transition, key.tenant(), known, as);
    if (known.state() == TransactionState.OPEN) {
      OpenDates.remove(transition, key.tenant(), known);
    }
    long now = transition.replicatedTimeMillis();
    boolean keepsCommit =
        as == TransactionState.CANCELLED
            && transition.featureLevel() >= FeatureLevel.TRANSACTION_ARCHIVE;
    TransactionRecord next =
        new TransactionRecord(
            known.id(),
            as,
            items,
            known.opening(),
            transition.servedMillis() + TransactionRecord.keptMillis(as),
            new Ending(now, reason, by, keepsCommit ? known.committed() : null),
            as == TransactionState.COMMITTED ? "" : known.saga(),
            List.of());
    deleteDeadline(transition, key, known);
    put(transition, key, next);
    TransactionItems.unlink(
        transition, key, known.items(), next.hasDocuments() ? items : List.of());
    return next;
  }

  static void put(Transition transition, TransactionKey key, TransactionRecord record) {
    transition.put(TransactionRecord.TABLE, key, record);
    transition.put(TransactionDeadline.TABLE, record.deadline(key.tenant()), OneRow.KEY);
  }

  /** Records the event for an expired transaction. */
  private static void recordExpiry(Transition transition, TransactionKey key) {
    EventChain.add(
        transition,
        EventRules.ofCluster(transition, key.tenant()),
        "transaction.expired",
        key.id(),
        new EventText());
  }
}
