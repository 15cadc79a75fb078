package io.tidemark.core.value;

import java.util.Comparator;

/** Key of a namespace's record: tenant, then name. */
public record NamespaceKey(TenantId tenant, NamespaceName name)
    implements Comparable<NamespaceKey> {

  private static final Comparator<NamespaceKey> ORDER =
      Comparator.comparing(NamespaceKey::tenant).thenComparing(NamespaceKey::name);

  /** Returns a lower bound for the tenant's keys. */
  public static NamespaceKey first(TenantId tenant) {
    return new NamespaceKey(tenant, new NamespaceName("0"));
  }

  @Override
  public int compareTo(NamespaceKey other) {
    return ORDER.compare(this, other);
  }
}
