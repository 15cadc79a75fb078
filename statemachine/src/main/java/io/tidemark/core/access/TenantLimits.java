package io.tidemark.core.access;

import org.jspecify.annotations.Nullable;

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

  /** Which limits a change leaves as they are. */
  public record Kept(boolean idsPerSecond, boolean idsPerDay, boolean namespaces) {
    public static final Kept NONE = new Kept(false, false, false);
  }

  /** Returns these limits with the kept ones of a tenant. A new tenant has none to keep. */
  public TenantLimits keeping(Kept kept, @Nullable TenantRecord tenant) {
    TenantLimits stored = tenant == null ? NONE : tenant.limits();
    return new TenantLimits(
        kept.idsPerSecond ? stored.idsPerSecond : idsPerSecond,
        kept.idsPerDay ? stored.idsPerDay : idsPerDay,
        kept.namespaces ? stored.namespaces : namespaces);
  }

  /** Returns whether all values are in range. */
  public boolean isValid() {
    return idsPerSecond >= 0 && idsPerDay >= 0 && namespaces >= 0 && namespaces <= NAMESPACES_MAX;
  }
}
