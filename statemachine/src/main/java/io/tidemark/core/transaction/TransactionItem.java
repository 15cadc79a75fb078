package io.tidemark.core.transaction;

import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;

/**
 * The numbers of one namespace in a transaction.
 *
 * @param early whether they were reserved with the transaction, and not by its commit
 * @param label of the period that they are of
 * @param period where that lies in time; {@link TimeWindow#EMPTY} without reset
 * @param range {@link #NONE} as long as there are none
 * @param epoch of the cluster when they were reserved; printed by some templates
 */
public record TransactionItem(
    NamespaceName namespace,
    long namespaceNumber,
    int count,
    boolean early,
    PeriodLabel label,
    TimeWindow period,
    IdRange range,
    long epoch) {

  /** No numbers. */
  public static final IdRange NONE = new IdRange(0, 0, 1);

  /** Without numbers yet. */
  static TransactionItem of(NamespaceRecord namespace, TransactionCommand.Wanted wanted) {
    return new TransactionItem(
        namespace.name(),
        namespace.number(),
        wanted.count(),
        wanted.early(),
        wanted.place().label(),
        wanted.place().window(),
        NONE,
        0);
  }

  /** Whether it has its numbers. */
  public boolean isNumbered() {
    return !range.equals(NONE);
  }

  public LineKey line(TenantId tenant) {
    return new LineKey(tenant, namespaceNumber, label);
  }

  /** The key of the last number. */
  RangeKey last(TenantId tenant) {
    return new RangeKey(line(tenant), range.valueAt(count - 1L));
  }

  TransactionItem numbered(LineOutcome.RangeReserved reserved, long epochNow) {
    return new TransactionItem(
        namespace,
        namespaceNumber,
        count,
        early,
        reserved.label(),
        reserved.period(),
        reserved.range(),
        epochNow);
  }
}
