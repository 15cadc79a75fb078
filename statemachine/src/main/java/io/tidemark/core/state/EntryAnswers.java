package io.tidemark.core.state;

import io.tidemark.core.value.TenantId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The requests that are remembered, as one entry of the log sees and changes them. Used by one
 * thread, for one entry.
 */
public final class EntryAnswers {

  /** By how much time may go on within an entry that makes one batch. */
  private static final long SLACK_MILLIS = 1_000;

  private final EntryTables tables;
  private final EntryTable<Long, AnswerBatch> stored;
  private final RequestIndex index;
  private final long sizeBefore;

  /** Of this entry, in order. */
  private final Map<AnswerKey, AnswerRecord> added = new LinkedHashMap<>();

  private long endMillis;
  private long forgettingMin;

  EntryAnswers(EntryTables tables, RequestIndex index) {
    this.tables = tables;
    this.stored = tables.table(AnswerBatch.TABLE);
    this.index = index;
    this.sizeBefore = AnswerCount.of(tables);
  }

  /** How many requests are remembered. */
  public long size() {
    return sizeBefore + added.size();
  }

  /** How many of a tenant were remembered before the entry. */
  public long sizeOf(TenantId tenant) {
    return index.sizeOf(tenant);
  }

  /**
   * Has requests forgotten that have had their time, when the entry ends. That depends on nothing
   * but the time, so it is right whatever becomes of the command.
   *
   * @param countMin how many at least, if there are so many
   */
  public void forget(int countMin) {
    forgettingMin += countMin;
  }

  /** What became of a request the last time; null if nobody knows. */
  public @Nullable AnswerRecord get(AnswerKey key) {
    AnswerRecord now = added.get(key);
    if (now != null) {
      return now;
    }
    List<AnswerRecord> found = new ArrayList<>(1);
    index.find(
        key,
        end -> {
          AnswerBatch batch = stored.get(end);
          AnswerRecord answer = batch == null ? null : batch.find(key, end);
          if (answer != null && (found.isEmpty() || found.getFirst().endMillis() < end)) {
            found.addFirst(answer);
          }
        });
    return found.isEmpty() ? null : found.getFirst();
  }

  /** Until when a request is remembered that is answered now: a day, and up to a second more. */
  long endMillis(long nowMillis) {
    long needed = nowMillis + AnswerRecord.KEPT_MILLIS;
    if (endMillis < needed) {
      endMillis = Math.max(needed + SLACK_MILLIS, Math.max(endMillis, index.last()) + 1);
    }
    return endMillis;
  }

  /** Remembers a request; returns what was known of it since the entry began. */
  @Nullable AnswerRecord put(AnswerKey key, AnswerRecord answer) {
    return added.put(key, answer);
  }

  /** Takes {@link #put} back. */
  void restore(AnswerKey key, @Nullable AnswerRecord last) {
    if (last == null) {
      added.remove(key);
    } else {
      added.put(key, last);
    }
  }

  /** Ends the entry: what it has added becomes rows, and what is over is forgotten. */
  void store(long epoch, long nowMillis) {
    Map<Long, List<AnswerBatch.Item>> batches = new TreeMap<>();
    added.forEach(
        (key, answer) ->
            batches
                .computeIfAbsent(answer.endMillis(), end -> new ArrayList<>())
                .add(new AnswerBatch.Item(key, answer.asked(), answer.outcome())));
    batches.forEach((end, items) -> stored.put(end, new AnswerBatch(epoch, items)));
    long size = size() - forgetOver(nowMillis);
    if (size != sizeBefore) {
      tables.table(AnswerCount.TABLE).put(OneRow.KEY, new AnswerCount(size));
    }
  }

  private long forgetOver(long nowMillis) {
    long forgotten = 0;
    while (forgotten < forgettingMin && index.lowest() <= nowMillis) {
      List<Map.Entry<Long, AnswerBatch>> first = new ArrayList<>(1);
      stored.scanAll((end, batch) -> !first.add(Map.entry(end, batch)));
      long lowest = first.isEmpty() ? Long.MAX_VALUE : first.getFirst().getKey();
      index.beginsAt(lowest);
      if (lowest <= nowMillis) {
        stored.delete(lowest);
        forgotten += first.getFirst().getValue().items().size();
      }
    }
    return forgotten;
  }
}
