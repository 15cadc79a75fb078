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
 * An in-memory index from a request to its {@link IdempotencyBatch}, at about 12 bytes per request.
 * It is never stored, but rebuilt from the table. Used by one thread at a time.
 *
 * <p>A slot holds 31 bits of the request's hash and the lower half of the batch's key. So the
 * caller must verify each hit: it may belong to another request, or to a deleted batch.
 */
public final class RequestIndex {

  /** Each partition grows separately, so that no resize moves millions of slots at once. */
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

  /** Builds the index of all rows in the view. */
  public static RequestIndex of(View view) {
    RequestIndex index = new RequestIndex();
    view.table(IdempotencyBatch.TABLE)
        .scanAll(
            (batch, records) -> {
              index.changed(batch, null, records);
              return true;
            });
    return index;
  }

  /** Updates the index for a row that was stored or deleted. */
  public void changed(
      Long batch, @Nullable IdempotencyBatch before, @Nullable IdempotencyBatch after) {
    if (before != null) {
      before.items().forEach(item -> remove(item.key(), batch));
    }
    if (after != null) {
      add(after.items(), batch);
      lowest = last == 0 ? batch : Math.min(lowest, batch);
      last = Math.max(last, batch);
    }
  }

  /** Returns the number of indexed requests. */
  public long size() {
    return size;
  }

  /** Returns the number of indexed requests of a tenant. */
  long sizeOf(TenantId tenant) {
    return sizes.getOrDefault(tenant, 0L);
  }

  /** Returns the highest batch key ever indexed, or 0. */
  long last() {
    return last;
  }

  /** Returns a lower bound for the batch keys. */
  long lowest() {
    return lowest;
  }

  /** Records the lowest key in the table. */
  void beginsAt(long batch) {
    lowest = batch;
  }

  /** Visits the batches that may contain the request, in any order. */
  public void find(IdempotencyRecordKey key, LongConsumer batches) {
    long hash = hash(key);
    RequestSlots part = parts[part(hash)];
    if (part != null) {
      part.find(slot(hash, 0), slot -> batches.accept(last - ((last - slot) & BATCH_MASK)));
    }
  }

  /** Fills the slots in a separate loop, so that their cache misses overlap. */
  private void add(List<IdempotencyBatch.Item> items, long batch) {
    long[] hashes = new long[items.size()];
    for (int i = 0; i < hashes.length; i++) {
      IdempotencyRecordKey key = items.get(i).key();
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

  private void remove(IdempotencyRecordKey key, long batch) {
    long hash = hash(key);
    RequestSlots part = parts[part(hash)];
    if (part == null || !part.remove(slot(hash, batch))) {
      throw new BrokenInvariantException("request %s is not in the index".formatted(key));
    }
    size--;
    sizes.merge(key.tenant(), -1L, Long::sum);
  }

  /** Takes bits of the request hash, which is already uniformly distributed. */
  private static long hash(IdempotencyRecordKey key) {
    return HexFormat.fromHexDigitsToLong(key.request().hex(), 0, 16) ^ key.tenant().hashCode();
  }

  private static int part(long hash) {
    return (int) (hash >>> (Long.SIZE - PART_BITS));
  }

  private static long slot(long hash, long batch) {
    return USED | (hash << Integer.SIZE) | (batch & BATCH_MASK);
  }
}
