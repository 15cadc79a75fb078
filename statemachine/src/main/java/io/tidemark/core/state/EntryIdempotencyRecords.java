package io.tidemark.core.state;

import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency records as one log entry reads and changes them. Used by one thread, for one
 * entry.
 */
public final class EntryIdempotencyRecords {

  /** How far time may advance within an entry before it needs a second batch. */
  private static final long SLACK_MILLIS = 1_000;

  private final EntryTables tables;
  private final IdempotencyIndex index;
  private final long sizeBefore;

  /** The records that this entry added, in order. */
  private final Map<IdempotencyRecordKey, IdempotencyRecord> added = new LinkedHashMap<>();

  private long addedSize;
  private long endMillis;
  private long deletionsMin;

  EntryIdempotencyRecords(EntryTables tables) {
    this.tables = tables;
    this.index = new IdempotencyIndex(tables);
    this.sizeBefore = IdempotencyCount.of(tables);
  }

  /** Returns the number of records. */
  public long size() {
    return sizeBefore + addedSize;
  }

  /** Returns the number of records that a tenant had before this entry. */
  public long sizeOf(TenantId tenant) {
    return index.sizeOf(tenant);
  }

  /**
   * Schedules the deletion of expired records for the end of the entry. Expiry depends only on
   * time, so it need not be rolled back if the command is rejected.
   *
   * @param countMin the minimum number to delete, if that many have expired
   */
  public void scheduleExpiry(int countMin) {
    deletionsMin += countMin;
  }

  /** Returns the latest record of a request, or null. */
  public @Nullable IdempotencyRecord get(IdempotencyRecordKey key) {
    IdempotencyRecord now = added.get(key);
    return now != null ? now : index.get(key);
  }

  /** Returns the expiry time of a record created now: a day from now, plus up to a second. */
  long endMillis(long nowMillis) {
    long needed = nowMillis + IdempotencyRecord.KEPT_MILLIS;
    if (endMillis < needed) {
      endMillis = Math.max(needed + SLACK_MILLIS, Math.max(endMillis, index.lastEndMillis()) + 1);
    }
    return endMillis;
  }

  /** Adds a record. Returns the one that this entry added earlier for the same key, or null. */
  @Nullable IdempotencyRecord put(IdempotencyRecordKey key, IdempotencyRecord record) {
    IdempotencyRecord last = added.put(key, record);
    addedSize += weightOf(record) - weightOf(last);
    return last;
  }

  private static int weightOf(@Nullable IdempotencyRecord record) {
    return record == null ? 0 : record.outcome().idempotencyRecords();
  }

  /** Undoes {@link #put}. */
  void restore(IdempotencyRecordKey key, @Nullable IdempotencyRecord last) {
    IdempotencyRecord undone = last == null ? added.remove(key) : added.put(key, last);
    addedSize += weightOf(last) - weightOf(undone);
  }

  /** Finishes the entry: stores the added records and deletes expired ones. */
  void store(long epoch, long nowMillis) {
    Map<Long, List<IdempotencyBatch.Item>> batches = new TreeMap<>();
    added.forEach((key, record) ->
        batches
            .computeIfAbsent(record.endMillis(), end -> new ArrayList<>())
            .add(new IdempotencyBatch.Item(key, record.fingerprint(), record.outcome())));
    batches.forEach((end, items) -> index.append(end, new IdempotencyBatch(epoch, items)));
    long size = size() - deleteExpired(nowMillis);
    if (size != sizeBefore) {
      tables.table(IdempotencyCount.TABLE).put(OneRow.KEY, new IdempotencyCount(size));
    }
  }

  private long deleteExpired(long nowMillis) {
    long deleted = 0;
    while (deleted < deletionsMin) {
      int count = index.deleteFirstIfExpired(nowMillis);
      if (count == 0) {
        break;
      }
      deleted += count;
    }
    return deleted;
  }
}
