package io.tidemark.core.state;

import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.Comparator;

/** Key of an idempotency record: the tenant, then the hash of the idempotency key. */
public record IdempotencyRecordKey(TenantId tenant, RequestHash request)
    implements Comparable<IdempotencyRecordKey> {

  private static final Comparator<IdempotencyRecordKey> ORDER =
      Comparator.comparing(IdempotencyRecordKey::tenant)
          .thenComparing(IdempotencyRecordKey::request);

  @Override
  public int compareTo(IdempotencyRecordKey other) {
    return ORDER.compare(this, other);
  }
}
