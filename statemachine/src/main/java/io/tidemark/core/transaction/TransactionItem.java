package io.tidemark.core.transaction;

import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineOutcome;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.DocumentDetails;
import io.tidemark.core.value.IdRange;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.TenantId;
import io.tidemark.core.value.TimeWindow;
import java.util.List;

/**
 * The IDs of one namespace in a transaction.
 *
 * @param namespaceNumber once the numbers are assigned, as in their {@link LineKey}
 * @param early whether they are assigned when the transaction opens, instead of at commit
 * @param ids the assigned IDs, unless the namespace is a sequence
 * @param serial its place in the {@linkplain DocumentIndex order of issue}, or {@link
 *     DocumentIndex#NO_SERIAL}
 */
public record TransactionItem(
    NamespaceName namespace,
    long namespaceNumber,
    int count,
    boolean early,
    Numbers numbers,
    List<String> ids,
    long serial) {

  /**
   * The values of a sequence, and what their IDs print besides.
   *
   * @param label the period of the numbers
   * @param period the start and end of that period; {@link TimeWindow#EMPTY} without reset
   * @param range {@link #NONE} until the numbers of a sequence are assigned
   * @param epoch the cluster's epoch when they were assigned; some templates print it
   * @param details until they are assigned, it has a date only if the caller gave one
   */
  public record Numbers(
      PeriodLabel label, TimeWindow period, IdRange range, long epoch, DocumentDetails details) {}

  /** No numbers. */
  public static final IdRange NONE = new IdRange(0, 0, 1);

  public TransactionItem {
    ids = List.copyOf(ids);
  }

  /** Creates an item without IDs. */
  static TransactionItem of(NamespaceRecord namespace, TransactionCommand.Wanted wanted) {
    TransactionCommand.Place place = wanted.place();
    DocumentDetails details =
        new DocumentDetails(place.details().series(), place.dated() ? place.details().date() : "")
            .withCorrects(place.details().corrects());
    return new TransactionItem(
        namespace.name(),
        namespace.number(),
        wanted.count(),
        wanted.early(),
        new Numbers(place.label(), place.window(), NONE, 0, details),
        List.of(),
        DocumentIndex.NO_SERIAL);
  }

  /** Returns whether it has values of a sequence. */
  public boolean isNumbered() {
    return !numbers.range().equals(NONE);
  }

  /** Returns whether it has its IDs, of whatever kind. */
  public boolean isAssigned() {
    return isNumbered() || !ids.isEmpty();
  }

  public LineKey line(TenantId tenant) {
    return new LineKey(tenant, namespaceNumber, numbers.label());
  }

  /** Returns the key of the last number. */
  RangeKey last(TenantId tenant) {
    return new RangeKey(line(tenant), numbers.range().valueAt(count - 1L));
  }

  TransactionItem numbered(LineOutcome.RangeReserved reserved, long epochNow) {
    Numbers assigned =
        new Numbers(
            reserved.label(), reserved.period(), reserved.range(), epochNow, reserved.details());
    return new TransactionItem(
        namespace, reserved.namespaceNumber(), count, early, assigned, ids, serial);
  }

  TransactionItem withDetails(DocumentDetails details) {
    Numbers amended =
        new Numbers(numbers.label, numbers.period, numbers.range, numbers.epoch, details);
    return new TransactionItem(namespace, namespaceNumber, count, early, amended, ids, serial);
  }

  TransactionItem withIds(List<String> other) {
    return new TransactionItem(namespace, namespaceNumber, count, early, numbers, other, serial);
  }

  TransactionItem withSerial(long other) {
    return new TransactionItem(namespace, namespaceNumber, count, early, numbers, ids, other);
  }

  TransactionItem withCount(int other) {
    return new TransactionItem(namespace, namespaceNumber, other, early, numbers, ids, serial);
  }
}
