package io.tidemark.core.transaction;

import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.SequenceMode;
import io.tidemark.core.namespace.SequenceRule;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.NamespaceKey;

/** Puts on record why values of a line belong to no document. */
final class GapRules {

  private GapRules() {}

  /** Explains the numbers of a transaction, in place of what was said before. */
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
            item.range().end(),
            cause,
            reason,
            transition.replicatedTimeMillis(),
            by,
            transaction.id()));
  }

  /** The numbers of a transaction are those of documents. */
  static void close(Transition transition, TransactionKey transaction, TransactionItem item) {
    transition.delete(GapRecord.TABLE, first(transaction, item));
  }

  /** Why the numbers are no document's is of interest for longer in mode {@code gapless} only. */
  static void forget(Transition transition, TransactionKey transaction, TransactionItem item) {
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
    return new RangeKey(item.line(transaction.tenant()), item.range().first());
  }
}
