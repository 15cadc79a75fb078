package io.tidemark.core.document;

import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.Comparator;
import java.util.List;

/**
 * Key of an ID that is not from a sequence. Namespaces with different layouts can generate the same
 * text.
 */
public record IdKey(TenantId tenant, RequestHash id, long namespaceNumber)
    implements Comparable<IdKey> {

  private static final Comparator<IdKey> ORDER =
      Comparator.comparing(IdKey::tenant)
          .thenComparing(IdKey::id)
          .thenComparingLong(IdKey::namespaceNumber);

  public static IdKey of(TenantId tenant, String id, long namespaceNumber) {
    return new IdKey(tenant, RequestHash.of(List.of(id)), namespaceNumber);
  }

  @Override
  public int compareTo(IdKey other) {
    return ORDER.compare(this, other);
  }
}
