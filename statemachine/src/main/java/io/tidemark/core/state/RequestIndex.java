package io.tidemark.core.state;

import io.tidemark.core.fault.BrokenInvariantException;
import io.tidemark.core.value.TenantId;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link AnswerBatch} of a request among millions, in memory: it takes about 12 bytes for
 * a request. Nothing is stored of it; it follows from the rows of the table. Used by one thread at
 * a time.
 *
 * <p>A slot holds 31 bits of the request's hash, by which it is found and mostly told from others,
 * and the lower half of the batch's key. So what is found has to be looked at: now and then it is
 * another request, or a batch that is no more.
 */
public final class RequestIndex {

  /** Each grows by itself, so that nobody waits until millions are moved. */
  private static final int PARTS = 1 << 12;

  private static final int PART_BITS = 12;

  /** Set in every slot that is used. */
  private static final long USED = 1L << 63;

  private static final long BATCH_MASK = 0xffff_ffffL;

  private final @Nullable RequestSlots[] parts = new RequestSlots[PARTS];
  private final Map<TenantId, Long> sizes = new HashMap<>();
  private long size;
  private long last;
  private long lowest;

  /** The index of all rows that the view has. */
  public static RequestIndex of(View view) {
    RequestIndex index = new RequestIndex();
    view.table(AnswerBatch.TABLE)
        .scanAll(
            (batch, answers) -> {
              index.changed(batch, null, answers);
              return true;
            });
    return index;
  }

  /** Takes note of a row that was stored or removed. */
  public void changed(Long batch, @Nullable AnswerBatch before, @Nullable AnswerBatch after) {
    if (before != null) {
      before.items().forEach(item -> remove(item.key(), batch));
    }
    if (after != null) {
      add(after.items(), batch);
      lowest = last == 0 ? batch : Math.min(lowest, batch);
      last = Math.max(last, batch);
    }
  }

  /** How many requests are remembered. */
  public long size() {
    return size;
  }

  /** How many requests of the tenant are remembered. */
  long sizeOf(TenantId tenant) {
    return sizes.getOrDefault(tenant, 0L);
  }

  /** The highest batch that ever was; 0 if there was none. */
  long last() {
    return last;
  }

  /** Not above any batch. */
  long lowest() {
    return lowest;
  }

  /** Takes note of where the table begins. */
  void beginsAt(long batch) {
    lowest = batch;
  }

  /** Visits the batches that may know of the request, in any order. */
  public void find(AnswerKey key, LongConsumer batches) {
    long hash = hash(key);
    RequestSlots part = parts[part(hash)];
    if (part != null) {
      part.find(slot(hash, 0), slot -> batches.accept(last - ((last - slot) & BATCH_MASK)));
    }
  }

  /** The slots are filled in a loop of their own, so that the waits for their memory overlap. */
  private void add(List<AnswerBatch.Item> items, long batch) {
    long[] hashes = new long[items.size()];
    for (int i = 0; i < hashes.length; i++) {
      AnswerKey key = items.get(i).key();
      hashes[i] = hash(key);
      sizes.merge(key.tenant(), 1L, Long::sum);
    }
    size += hashes.length;
    for (long hash : hashes) {
      add(hash, batch);
    }
  }

  private void add(long hash, long batch) {
    RequestSlots part = parts[part(hash)];
    if (part == null) {
      part = new RequestSlots();
      parts[part(hash)] = part;
    }
    part.add(slot(hash, batch));
  }

  private void remove(AnswerKey key, long batch) {
    long hash = hash(key);
    RequestSlots part = parts[part(hash)];
    if (part == null || !part.remove(slot(hash, batch))) {
      throw new BrokenInvariantException("request %s is not in the index".formatted(key));
    }
    size--;
    sizes.merge(key.tenant(), -1L, Long::sum);
  }

  /** The hash of the request is random already. */
  private static long hash(AnswerKey key) {
    return HexFormat.fromHexDigitsToLong(key.request().hex(), 0, 16) ^ key.tenant().hashCode();
  }

  private static int part(long hash) {
    return (int) (hash >>> (Long.SIZE - PART_BITS));
  }

  private static long slot(long hash, long batch) {
    return USED | (hash << Integer.SIZE) | (batch & BATCH_MASK);
  }
}
