package io.tidemark.core.tenant;

import io.tidemark.core.compensation.CompensationKey;
import io.tidemark.core.compensation.CompensationRecord;
import io.tidemark.core.compensation.DestinationRecord;
import io.tidemark.core.document.Corrections;
import io.tidemark.core.document.DocumentIndex;
import io.tidemark.core.document.IdKey;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefOfValue;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.event.PersonRecord;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.LineRecord;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.RangeRecord;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.line.SeriesRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.namespace.ReservedCapacityRecord;
import io.tidemark.core.namespace.ResumeRecord;
import io.tidemark.core.namespace.UnusedSequences;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.Transition;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.OpenDateKey;
import io.tidemark.core.transaction.OpenDates;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionOfValues;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table in which a deleted tenant can leave rows.
 *
 * @param first a lower bound of a tenant's keys
 * @param inRange whether a scan from there has not yet passed the tenant's keys
 */
public record TenantTable<K extends Comparable<? super K>, V>(
    TableId<K, V> id, Function<TenantId, K> first, BiPredicate<TenantId, K> inRange) {

  static final TenantTable<NamespaceKey, LeaseRecord> LEASES = byName(LeaseRecord.TABLE);
  static final TenantTable<NamespaceKey, NamespaceRecord> NAMESPACES =
      byName(NamespaceRecord.TABLE);
  static final TenantTable<PoolNumberKey, PoolNumberRecord> POOL_NUMBERS =
      of(
          PoolNumberRecord.TABLE,
          tenant -> new PoolNumberKey(NamespaceKey.first(tenant), 0),
          key -> key.pool().tenant());
  private static final TenantTable<TransactionKey, TransactionRecord> TRANSACTIONS =
      of(
          TransactionRecord.TABLE,
          tenant -> new TransactionKey(tenant, TransactionKey.ID_LOWEST),
          TransactionKey::tenant);

  /** The tables of the objects that all other rows belong to. */
  static final List<TenantTable<?, ?>> ROOTS =
      List.of(NAMESPACES, TRANSACTIONS, LEASES, POOL_NUMBERS);

  /**
   * The tables whose keys begin with the tenant, in the order of a purge. Transactions come first,
   * because their expiry needs the other rows. A restore needs the series and the namespace of each
   * line, so those come last.
   */
  static final List<TenantTable<?, ?>> BY_TENANT =
      List.of(
          TRANSACTIONS,
          of(CompensationRecord.TABLE, CompensationKey::first, CompensationKey::tenant),
          of(
              OpenDates.TABLE,
              tenant -> new OpenDateKey(NamespaceKey.first(tenant), false, 0),
              key -> key.namespace().tenant()),
          byName(ReservedCapacityRecord.TABLE),
          bySeries(SeriesRecord.RESERVED_CAPACITY),
          byValue(TransactionOfValues.TABLE),
          byValue(DocumentIndex.IN_ORDER),
          of(
              DocumentIndex.BY_ID,
              tenant -> new IdKey(tenant, RequestHash.LOWEST, 0),
              IdKey::tenant),
          byRef(Corrections.TABLE),
          byValue(RefOfValue.TABLE),
          byRef(RefRecord.TABLE),
          byValue(GapRecord.TABLE),
          LEASES,
          POOL_NUMBERS,
          byName(PoolRecord.TABLE),
          byName(DestinationRecord.TABLE),
          of(DailyUsage.TABLE, tenant -> new DailyUsage.Key(tenant, 0), DailyUsage.Key::tenant),
          byName(DocumentIndex.SERIALS),
          byName(ResumeRecord.TABLE),
          byName(UnusedSequences.TABLE),
          byValue(RangeRecord.TABLE),
          of(LineRecord.TABLE, TenantTable::firstLine, LineKey::tenant),
          bySeries(SeriesRecord.TABLE),
          bySeries(UnprintedSeries.TABLE),
          NAMESPACES);

  /** What a purge empties, in order. Replicas decide by it, so a change needs a feature level. */
  public static final List<TenantTable<?, ?>> PURGED =
      Stream.concat(
              BY_TENANT.stream(),
              Stream.of(new TenantTable<>(PersonRecord.TABLE, _ -> "", (_, _) -> true)))
          .toList();

  /**
   * Visits the range of a tenant's keys, in the store's own order.
   *
   * @param from see {@link ReadableTable#scanUnordered}
   */
  public void scan(View view, TenantId tenant, @Nullable K from, BiPredicate<K, V> visitor) {
    view.table(id)
        .scanUnordered(first.apply(tenant), from, key -> inRange.test(tenant, key), visitor);
  }

  /** Returns whether a row is the tenant's. */
  public boolean isOf(TenantId tenant, K key, V row) {
    return row instanceof PersonRecord person
        ? tenant.equals(person.tenant())
        : inRange.test(tenant, key);
  }

  /**
   * Returns up to {@code countMax} of the tenant's rows. Which ones, if it has more, depends on the
   * store.
   */
  Map<K, V> rows(View view, TenantId tenant, int countMax) {
    Map<K, V> rows = new TreeMap<>();
    scan(
        view,
        tenant,
        null,
        (key, row) -> {
          rows.put(key, row);
          return rows.size() < countMax;
        });
    return rows;
  }

  /** Deletes those of the rows that exist and are the tenant's, and returns how many. */
  int delete(Transition transition, TenantId tenant, Collection<K> keys) {
    int deleted = 0;
    for (K key : keys) {
      V row = transition.view().table(id).get(key);
      if (row != null && isOf(tenant, key, row)) {
        transition.delete(id, key, row);
        deleteDeadline(transition, tenant, key, row);
        deleted++;
      }
    }
    return deleted;
  }

  /** A deadline without its transaction or lease would halt every node when it is due. */
  private void deleteDeadline(Transition transition, TenantId tenant, K key, V row) {
    if (row instanceof TransactionRecord transaction && !transaction.isArchived()) {
      transition.delete(TransactionDeadline.TABLE, transaction.deadline(tenant), OneRow.KEY);
    } else if (row instanceof LeaseRecord lease && key instanceof NamespaceKey name) {
      transition.delete(LeaseEnd.TABLE, new LeaseEnd(lease.endMillis(), name), OneRow.KEY);
    }
  }

  private static <K extends Comparable<? super K>, V> TenantTable<K, V> of(
      TableId<K, V> id, Function<TenantId, K> first, Function<K, TenantId> tenantOf) {
    return new TenantTable<>(id, first, (tenant, key) -> tenantOf.apply(key).equals(tenant));
  }

  private static <V> TenantTable<NamespaceKey, V> byName(TableId<NamespaceKey, V> id) {
    return of(id, NamespaceKey::first, NamespaceKey::tenant);
  }

  private static <V> TenantTable<RangeKey, V> byValue(TableId<RangeKey, V> id) {
    return of(id, tenant -> new RangeKey(firstLine(tenant), 0), key -> key.line().tenant());
  }

  private static <V> TenantTable<RefKey, V> byRef(TableId<RefKey, V> id) {
    return of(id, tenant -> new RefKey(tenant, 0, RequestHash.LOWEST), RefKey::tenant);
  }

  private static <V> TenantTable<SeriesKey, V> bySeries(TableId<SeriesKey, V> id) {
    return of(id, tenant -> new SeriesKey(tenant, 0, RequestHash.LOWEST), SeriesKey::tenant);
  }

  private static LineKey firstLine(TenantId tenant) {
    return new LineKey(tenant, 1, PeriodLabel.NONE);
  }
}
