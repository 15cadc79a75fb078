package io.tidemark.core.state;

import io.tidemark.core.command.Outcome;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.RequestHash;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency records that one log entry created. The key is their expiry time, which is unique
 * to the batch.
 *
 * <p>Records are stored in time order, so that expiry deletes them from one end. The {@link
 * IdempotencyIndex} finds them by key.
 *
 * @param epoch the cluster's epoch when the requests were executed
 */
public record IdempotencyBatch(long epoch, List<Item> items) {

  /** Where these records are stored. */
  public static final TableId<Long, IdempotencyBatch> TABLE =
      new TableId<>("answers", 20, FeatureLevel.IDEMPOTENCY, 15_000_000);

  /**
   * The result of one request.
   *
   * @param key the tenant and the hash of the idempotency key
   * @param fingerprint the hash of the request's parameters
   * @param outcome the outcome of the command
   */
  public record Item(IdempotencyRecordKey key, RequestHash fingerprint, Outcome outcome) {}

  public IdempotencyBatch {
    items = List.copyOf(items);
  }

  /**
   * Returns the record of a request, or null if it is not in this batch.
   *
   * @param endMillis the key of the batch
   */
  @Nullable IdempotencyRecord find(IdempotencyRecordKey key, long endMillis) {
    for (Item item : items) {
      if (item.key().equals(key)) {
        return new IdempotencyRecord(item.fingerprint(), endMillis, epoch, item.outcome());
      }
    }
    return null;
  }
}
