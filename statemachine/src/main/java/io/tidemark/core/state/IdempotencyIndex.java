package io.tidemark.core.state;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link IdempotencyBatch} of a request, and counts the records of each tenant.
 *
 * <p>Its tables are derived: their rows depend only on the stored batches. They are not part of
 * logical snapshots and backups, but rebuilt while those are loaded, so they exist at every feature
 * level.
 */
public final class IdempotencyIndex {

  /** The key of the latest batch that contains a request. */
  public static final TableId<IdempotencyRecordKey, Long> REQUESTS =
      derived("idempotency_requests", 120);

  /** The number of records of each tenant that has any. */
  public static final TableId<TenantId, Long> TENANTS = derived("idempotency_tenants", 121);

  /** The key of the first batch; absent if there is none. */
  public static final TableId<OneRow, Long> FIRST = derived("idempotency_first", 122);

  /** The key of the last batch; absent if there is none. */
  public static final TableId<OneRow, Long> LAST = derived("idempotency_last", 123);

  private final Table<Long, IdempotencyBatch> batches;
  private final Table<IdempotencyRecordKey, Long> requests;
  private final Table<TenantId, Long> tenants;
  private final Table<OneRow, Long> first;
  private final Table<OneRow, Long> last;

  /** Opens the index within a write transaction. */
  public IdempotencyIndex(Tables tables) {
    this.batches = tables.table(IdempotencyBatch.TABLE);
    this.requests = tables.table(REQUESTS);
    this.tenants = tables.table(TENANTS);
    this.first = tables.table(FIRST);
    this.last = tables.table(LAST);
  }

  private static <K extends Comparable<? super K>> TableId<K, Long> derived(String name, int tag) {
    return new TableId<>(name, tag, 1, 1);
  }

  /** Returns whether a request has a record that has not expired. */
  public static boolean isLive(View view, IdempotencyRecordKey key) {
    Long end = view.table(REQUESTS).get(key);
    return end != null && end > AgeRecord.servedMillis(view);
  }

  /** Returns the latest record of a request, or null. */
  public @Nullable IdempotencyRecord get(IdempotencyRecordKey key) {
    Long end = requests.get(key);
    if (end == null) {
      return null;
    }
    IdempotencyRecord record = batch(end).find(key, end);
    if (record == null) {
      throw new BrokenInvariantException("request %s is not in its batch".formatted(key));
    }
    return record;
  }

  /** Returns the number of a tenant's records. */
  long sizeOf(TenantId tenant) {
    return Objects.requireNonNullElse(tenants.get(tenant), 0L);
  }

  /** Returns the key of the last batch, or 0. */
  long lastEndMillis() {
    return Objects.requireNonNullElse(last.get(OneRow.KEY), 0L);
  }

  /** Stores a batch, which must expire after all others. */
  public void append(long endMillis, IdempotencyBatch batch) {
    if (endMillis <= lastEndMillis()) {
      throw new BrokenInvariantException(
          "idempotency batch %d is not the last".formatted(endMillis));
    }
    batches.put(endMillis, batch);
    batch.items().forEach(item -> requests.put(item.key(), endMillis));
    count(batch, 1);
    if (first.get(OneRow.KEY) == null) {
      first.put(OneRow.KEY, endMillis);
    }
    last.put(OneRow.KEY, endMillis);
  }

  /** Deletes the first batch if it has expired. Returns the number of its records, or else 0. */
  public int deleteFirstIfExpired(long nowMillis) {
    Long end = first.get(OneRow.KEY);
    if (end == null || end > nowMillis) {
      return 0;
    }
    IdempotencyBatch batch = batch(end);
    batches.delete(end);
    for (IdempotencyBatch.Item item : batch.items()) {
      // A key that was used again after it had expired points to a later batch.
      if (end.equals(requests.get(item.key()))) {
        requests.delete(item.key());
      }
    }
    count(batch, -1);
    List<Long> next = new ArrayList<>(1);
    batches.scan(end + 1, (key, _) -> !next.add(key));
    if (next.isEmpty()) {
      first.delete(OneRow.KEY);
      last.delete(OneRow.KEY);
    } else {
      first.put(OneRow.KEY, next.getFirst());
    }
    return batch.items().stream().mapToInt(item -> item.outcome().idempotencyRecords()).sum();
  }

  private IdempotencyBatch batch(long endMillis) {
    IdempotencyBatch batch = batches.get(endMillis);
    if (batch == null) {
      throw new BrokenInvariantException("idempotency batch %d is missing".formatted(endMillis));
    }
    return batch;
  }

  private void count(IdempotencyBatch batch, long sign) {
    Map<TenantId, Long> changes = new TreeMap<>();
    batch
        .items()
        .forEach(item ->
            changes.merge(
                item.key().tenant(), sign * item.outcome().idempotencyRecords(), Long::sum));
    changes.forEach((tenant, change) -> {
      long size = sizeOf(tenant) + change;
      if (size == 0) {
        tenants.delete(tenant);
      } else {
        tenants.put(tenant, size);
      }
    });
  }
}
