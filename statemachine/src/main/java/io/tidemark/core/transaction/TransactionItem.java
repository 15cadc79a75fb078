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
 * @param early whether they are assigned when the transaction opens, instead of at commit
 * @param label the period of the numbers
 * @param period the start and end of that period; {@link TimeWindow#EMPTY} without reset
 * @param range {@link #NONE} until the numbers are assigned
 * @param epoch the cluster's epoch when they were assigned; some templates print it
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

  /** Creates an item without numbers. */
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

  /** Returns whether the numbers are assigned. */
  public boolean isNumbered() {
    return !range.equals(NONE);
  }

  public LineKey line(TenantId tenant) {
    return new LineKey(tenant, namespaceNumber, label);
  }

  /** Returns the key of the last number. */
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
