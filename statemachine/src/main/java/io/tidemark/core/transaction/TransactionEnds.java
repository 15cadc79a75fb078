package io.tidemark.core.transaction;

import io.tidemark.core.compensation.CompensationRules;
import io.tidemark.core.event.EventChain;
import io.tidemark.core.event.EventRules;
import io.tidemark.core.event.EventText;
import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.namespace.PromisedRecord;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.NamespaceKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ends transactions, and forgets them.
 *
 * <ol>
 *   <li>Whether a transaction has expired is decided by its time, not by who notices. Later
 *       commands notice a few at a time.
 *   <li>It is known how a transaction ended for {@link TransactionRecord#keptMillis} at least, and
 *       for longer as long as there is room.
 * </ol>
 */
public final class TransactionEnds {

  /** How many transactions a report of a clock ends or forgets. */
  public static final int COUNT_BY_CLOCK_MAX = 100;

  /** How many one transaction ends or forgets, so that more leave than come. */
  static final int COUNT_MAX = 3;

  private TransactionEnds() {}

  /** The transaction as stored; one whose time has come is ended first. */
  static @Nullable TransactionRecord current(Transition transition, TransactionKey key) {
    TransactionRecord stored = transition.view().table(TransactionRecord.TABLE).get(key);
    return stored != null
            && stored.stateAt(transition.servedMillis()) == TransactionState.EXPIRED
            && stored.state() == TransactionState.OPEN
        ? expire(transition, key, stored)
        : stored;
  }

  /** Ends transactions whose time has come, and forgets ended ones if there is need to. */
  public static void endOver(Transition transition, int countMax) {
    long served = transition.servedMillis();
    for (TransactionDeadline end : over(transition, false, served, countMax)) {
      expire(transition, end.transaction(), stored(transition, end.transaction()));
    }
    // Half of the budget is for the past, which is good to know but not needed.
    long rows = transition.view().table(TransactionRecord.TABLE).rows();
    long kept = rows > TransactionRecord.ROWS_MAX / 2 ? 0 : TransactionRecord.KEPT_MILLIS_MAX;
    for (TransactionDeadline end : over(transition, true, served - kept, countMax)) {
      forgetUnlessNeeded(transition, end.transaction(), stored(transition, end.transaction()));
    }
  }

  /** The first deadlines that have passed, of transactions that have ended or have not. */
  private static List<TransactionDeadline> over(
      Transition transition, boolean ended, long millis, int countMax) {
    List<TransactionDeadline> over = new ArrayList<>();
    transition
        .view()
        .table(TransactionDeadline.TABLE)
        .scan(
            new TransactionDeadline(ended, 0, TransactionKey.LOWEST),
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
    return replace(transition, key, known, TransactionState.EXPIRED, known.items(), "", known.by());
  }

  /** Keeps a transaction whose steps are not undone yet for another while. */
  private static void forgetUnlessNeeded(
      Transition transition, TransactionKey key, TransactionRecord known) {
    if (CompensationRules.isUnfinished(transition, key.tenant(), known.saga())) {
      transition.delete(TransactionDeadline.TABLE, known.deadline(key.tenant()), OneRow.KEY);
      put(
          transition,
          key,
          known.keptUntil(transition.servedMillis() + TransactionRecord.KEPT_MILLIS));
    } else {
      forget(transition, key, known);
    }
  }

  /** Knows nothing more of a transaction that is over, but why its numbers are gaps. */
  static void forget(Transition transition, TransactionKey key, TransactionRecord known) {
    for (TransactionItem item : known.items()) {
      if (item.isNumbered()) {
        transition.delete(TransactionOfValues.TABLE, item.last(key.tenant()));
        GapRules.forget(transition, key, item);
      }
    }
    CompensationRules.forget(transition, key.tenant(), known.saga());
    transition.delete(TransactionDeadline.TABLE, known.deadline(key.tenant()), OneRow.KEY);
    transition.delete(TransactionRecord.TABLE, key, known);
  }

  /** Takes back what was promised, and says why nobody has what was reserved. */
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
      } else if (known.state() == TransactionState.OPEN) {
        PromisedRecord.add(
            transition, new NamespaceKey(key.tenant(), item.namespace()), -item.count());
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
    TransactionRecord next =
        new TransactionRecord(
            known.id(),
            as,
            items,
            known.ref(),
            known.openedMillis(),
            transition.servedMillis() + TransactionRecord.keptMillis(as),
            transition.replicatedTimeMillis(),
            reason,
            by,
            as == TransactionState.COMMITTED ? "" : known.saga());
    transition.delete(TransactionDeadline.TABLE, known.deadline(key.tenant()), OneRow.KEY);
    put(transition, key, next);
    return next;
  }

  static void put(Transition transition, TransactionKey key, TransactionRecord record) {
    transition.put(TransactionRecord.TABLE, key, record);
    transition.put(TransactionDeadline.TABLE, record.deadline(key.tenant()), OneRow.KEY);
  }

  /** Tells that nobody ended a transaction in time. */
  private static void recordExpiry(Transition transition, TransactionKey key) {
    EventChain.add(
        transition,
        EventRules.ofCluster(transition, key.tenant()),
        "transaction.expired",
        key.id(),
        new EventText());
  }
}
