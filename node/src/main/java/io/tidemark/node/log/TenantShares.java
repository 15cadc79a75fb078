package io.tidemark.node.log;

import io.tidemark.clock.Ticker;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.document.IdempotencyRules;
import io.tidemark.core.document.RefKey;
import io.tidemark.core.document.RefRecord;
import io.tidemark.core.lease.LeaseEnd;
import io.tidemark.core.lease.LeaseRecord;
import io.tidemark.core.lease.PoolNumberKey;
import io.tidemark.core.lease.PoolNumberRecord;
import io.tidemark.core.lease.PoolRecord;
import io.tidemark.core.limit.TableLimits;
import io.tidemark.core.line.GapRecord;
import io.tidemark.core.line.LineKey;
import io.tidemark.core.line.RangeKey;
import io.tidemark.core.line.SeriesKey;
import io.tidemark.core.series.UnprintedSeries;
import io.tidemark.core.state.AgeRecord;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.core.state.IdempotencyRecordKey;
import io.tidemark.core.state.OneRow;
import io.tidemark.core.state.ReadableTable;
import io.tidemark.core.state.TableId;
import io.tidemark.core.state.View;
import io.tidemark.core.transaction.TransactionDeadline;
import io.tidemark.core.transaction.TransactionKey;
import io.tidemark.core.transaction.TransactionRecord;
import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.PeriodLabel;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one tenant from filling a shared table. If there are several tenants, a tenant gets no more
 * rows once it has as many as remain free in the table.
 *
 * <p>The check runs before a command is proposed and uses periodic row counts, so a tenant can
 * slightly exceed its share. The limit of the whole table is exact, because the state machine
 * enforces it.
 */
public final class TenantShares {

  private static final LeaseEnd FIRST_LEASE_END =
      new LeaseEnd(0, NamespaceKey.first(new TenantId("0")));

  public static final Share<RefKey> REFS =
      new Share<>(
          RefRecord.TABLE,
          tenant -> new RefKey(tenant, 0, RequestHash.LOWEST),
          RefKey::tenant,
          TenantShares::never);

  public static final Share<SeriesKey> SERIES =
      new Share<>(
          UnprintedSeries.TABLE,
          tenant -> new SeriesKey(tenant, 0, RequestHash.LOWEST),
          SeriesKey::tenant,
          TenantShares::never);
  public static final Share<TransactionKey> TRANSACTIONS =
      new Share<>(
          TransactionRecord.TABLE,
          tenant -> new TransactionKey(tenant, TransactionKey.ID_LOWEST),
          TransactionKey::tenant,
          view ->
              hasExpired(
                  view,
                  TransactionDeadline.TABLE,
                  TransactionDeadline.first(true),
                  TransactionDeadline::endMillis));

  public static final Share<RangeKey> GAPS =
      new Share<>(
          GapRecord.TABLE,
          tenant -> new RangeKey(new LineKey(tenant, 1, PeriodLabel.NONE), 0),
          gap -> gap.line().tenant(),
          TenantShares::never);

  public static final Share<NamespaceKey> LEASES =
      new Share<>(
          LeaseRecord.TABLE,
          NamespaceKey::first,
          NamespaceKey::tenant,
          view -> hasExpired(view, LeaseEnd.TABLE, FIRST_LEASE_END, LeaseEnd::endMillis));

  public static final Share<NamespaceKey> POOLS =
      new Share<>(PoolRecord.TABLE, NamespaceKey::first, NamespaceKey::tenant, TenantShares::never);

  public static final Share<PoolNumberKey> POOL_NUMBERS =
      new Share<>(
          PoolNumberRecord.TABLE,
          tenant -> new PoolNumberKey(NamespaceKey.first(tenant), 0),
          number -> number.pool().tenant(),
          TenantShares::never);

  private static final long COUNTED_NANOS_MIN = TimeUnit.SECONDS.toNanos(10);

  /** Bounds each read of a count, because an open read keeps the stores from reusing space. */
  private static final int CHUNK_ROWS = 2_000;

  /** Counting a large table takes minutes, so it is limited to one percent of the time. */
  private static final int PAUSES_PER_COUNT = 100;

  private final StateReader state;
  private final Ticker ticker;
  private final Executor counting;
  private final Map<TenantTable, Count> counts = new ConcurrentHashMap<>();

  /** One count at a time, for all tenants and tables. */
  private final AtomicBoolean busy = new AtomicBoolean();

  /**
   * A table that tenants share.
   *
   * @param first a lower bound of a tenant's keys, which are contiguous
   * @param evicts whether the next insert will first free space by deleting expired rows
   */
  public record Share<K extends Comparable<? super K>>(
      TableId<K, ?> id,
      Function<TenantId, K> first,
      Function<K, TenantId> tenantOf,
      Predicate<View> evicts) {}

  private record TenantTable(String table, TenantId tenant) {}

  private record Count(long rows, long endNanos) {}

  /**
   * Creates the check on a node's applied state.
   *
   * @param ticker monotonic clock
   * @param counting runs the row counts, which can take minutes
   */
  public TenantShares(StateReader state, Ticker ticker, Executor counting) {
    this.state = state;
    this.ticker = ticker;
    this.counting = counting;
  }

  /** Returns whether the row is allowed: it already exists, or its tenant is within its share. */
  public <K extends Comparable<? super K>> boolean hasRoom(Share<K> share, K key) {
    return !isUsedUp(share, share.tenantOf().apply(key)) || exists(share, key);
  }

  /** Returns whether this node has the row, so that a request for it needs no room. */
  public <K extends Comparable<? super K>> boolean exists(Share<K> share, K key) {
    return state.read(view -> view.table(share.id()).get(key) != null);
  }

  /** Returns whether this node has an idempotency record that has not expired. */
  public boolean exists(IdempotencyRecordKey key) {
    return state.read(view -> IdempotencyRules.isKnown(view, key.tenant(), key.request()));
  }

  /** Tells a refused caller how the limit of documents or transactions can be raised. */
  public String advice() {
    return state.read(HistoryLimits::advice);
  }

  /** Returns whether the tenant has used up its share of the table. */
  public <K extends Comparable<? super K>> boolean isUsedUp(Share<K> share, TenantId tenant) {
    long left = state.read(view -> left(view, share));
    return left > 0 && countOf(share, tenant) >= left;
  }

  /** Returns the number of free rows if a tenant could have reached its share; otherwise 0. */
  private static long left(View view, Share<?> share) {
    long rows = view.table(share.id()).rows();
    long left = TableLimits.limit(view, share.id()) - rows;
    return rows >= left && left > 0 && TenantRecord.areSeveral(view) && !share.evicts().test(view)
        ? left
        : 0;
  }

  private static boolean never(View view) {
    return false;
  }

  /** Returns whether the first row of an index, starting at a key, has expired. */
  private static <K extends Comparable<? super K>> boolean hasExpired(
      View view, TableId<K, OneRow> ends, K from, ToLongFunction<K> endMillis) {
    long now = AgeRecord.servedMillis(view);
    boolean[] over = new boolean[1];
    view.table(ends)
        .scanUnordered(
            from,
            null,
            _ -> true,
            (end, _) -> {
              over[0] = endMillis.applyAsLong(end) <= now;
              return false;
            });
    return over[0];
  }

  private <K extends Comparable<? super K>> long countOf(Share<K> share, TenantId tenant) {
    TenantTable countKey = new TenantTable(share.id().name(), tenant);
    Count last = counts.get(countKey);
    if ((last == null || last.endNanos() - ticker.nanos() <= 0)
        && busy.compareAndSet(false, true)) {
      counting.execute(() -> {
        try {
          long begun = ticker.nanos();
          long rows = count(share, tenant);
          long ended = ticker.nanos();
          long pause = Math.max(COUNTED_NANOS_MIN, (ended - begun) * PAUSES_PER_COUNT);
          counts.put(countKey, new Count(rows, ended + pause));
        } finally {
          busy.set(false);
        }
      });
      last = counts.get(countKey);
    }
    return last == null ? 0 : last.rows();
  }

  /** Counts in many short reads, so rows that change meanwhile may or may not be included. */
  private <K extends Comparable<? super K>> long count(Share<K> share, TenantId tenant) {
    long rows = 0;
    K next = null;
    while (true) {
      K from = next;
      List<K> keys = state.read(view -> chunk(view.table(share.id()), share, tenant, from));
      if (keys.size() <= CHUNK_ROWS) {
        return rows + keys.size();
      }
      rows += CHUNK_ROWS;
      next = keys.getLast();
    }
  }

  /** Returns the keys of one chunk, followed by the first key of the next one if there is any. */
  private static <K extends Comparable<? super K>> List<K> chunk(
      ReadableTable<K, ?> table, Share<K> share, TenantId tenant, @Nullable K from) {
    List<K> keys = new ArrayList<>();
    table.scanUnordered(
        share.first().apply(tenant),
        from,
        key -> share.tenantOf().apply(key).equals(tenant),
        (key, _) -> keys.add(key) && keys.size() <= CHUNK_ROWS);
    return keys;
  }
}
