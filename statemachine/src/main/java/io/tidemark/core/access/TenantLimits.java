package io.tidemark.core.access;

/**
 * The limits of a tenant. 0 means unlimited.
 *
 * @param idsPerSecond the rate limit on each node
 * @param idsPerDay the cluster-wide quota per UTC day
 * @param namespaces the maximum number of namespaces, including deleted ones
 */
public record TenantLimits(long idsPerSecond, long idsPerDay, long namespaces) {

  /** No limits except those of the cluster. */
  public static final TenantLimits NONE = new TenantLimits(0, 0, 0);

  /** The largest allowed namespace limit. Creating a namespace scans up to this many rows. */
  public static final long NAMESPACES_MAX = 100_000;

  /** Returns whether all values are in range. */
  public boolean isValid() {
    return idsPerSecond >= 0 && idsPerDay >= 0 && namespaces >= 0 && namespaces <= NAMESPACES_MAX;
  }
}
