package io.tidemark.core.transaction;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.NamespaceKey;

/** Maintains the gap records for the numbers of transactions. */
final class GapRules {

  private GapRules() {}

  /** Records a gap for a transaction's numbers, replacing any earlier record. */
  static void explain(
      Transition transition,
      TransactionKey transaction,
      TransactionItem item,
      GapRecord.Cause cause,
      String reason,
      String by) {
    transition.put(
        GapRecord.TABLE,
        first(transaction, item),
        new GapRecord(
            item.numbers().range().end(),
            cause,
            reason,
            transition.replicatedTimeMillis(),
            by,
            transaction.id(),
            item.numbers().details()));
  }

  /** Returns whether a committed item was cancelled on its own, with a reason that must stay. */
  static boolean keepsOwnCancellation(
      Transition transition, TransactionKey transaction, TransactionItem item) {
    return transition.featureLevel() >= FeatureLevel.CANCEL_BY_ID
        && transition.view().table(GapRecord.TABLE).get(first(transaction, item)) != null;
  }

  /** Deletes the gap, because the transaction's numbers now belong to documents. */
  static void close(Transition transition, TransactionKey transaction, TransactionItem item) {
    transition.delete(GapRecord.TABLE, first(transaction, item));
  }

  /** Deletes the gap along with its transaction, unless the sequence is {@code gapless}. */
  static void deleteUnlessGapless(
      Transition transition, TransactionKey transaction, TransactionItem item) {
    NamespaceRecord namespace =
        transition
            .view()
            .table(NamespaceRecord.TABLE)
            .get(new NamespaceKey(transaction.tenant(), item.namespace()));
    SequenceRule rule = namespace == null ? null : namespace.rule().sequence();
    RangeKey first = first(transaction, item);
    if ((rule == null || rule.mode() != SequenceMode.GAPLESS)
        && transition.view().table(GapRecord.TABLE).get(first) != null) {
      transition.delete(GapRecord.TABLE, first);
    }
  }

  private static RangeKey first(TransactionKey transaction, TransactionItem item) {
    return new RangeKey(item.line(transaction.tenant()), item.numbers().range().first());
  }
}
