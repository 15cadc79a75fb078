package io.tidemark.core.document;

import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.core.value.RequestHash;
import io.tidemark.core.value.TenantId;
import java.util.Comparator;
import java.util.List;

/**
 * Key of a document: the tenant, the namespace's never-reused number, and the hash of the ref,
 * which can be any text.
 */
public record RefKey(TenantId tenant, long namespaceNumber, RequestHash ref)
    implements Comparable<RefKey> {

  private static final Comparator<RefKey> ORDER =
      Comparator.comparing(RefKey::tenant)
          .thenComparingLong(RefKey::namespaceNumber)
          .thenComparing(RefKey::ref);

  /** Returns the key of a document. */
  public static RefKey of(NamespaceRecord namespace, String ref) {
    return new RefKey(namespace.tenant(), namespace.number(), hashOf(ref));
  }

  /** Returns the hash of a ref. */
  public static RequestHash hashOf(String ref) {
    return RequestHash.of(List.of(ref));
  }

  @Override
  public int compareTo(RefKey other) {
    return ORDER.compare(this, other);
  }
}
