package io.tidemark.core.access;

/**
 * What a tenant may use; 0 for as much as there is.
 *
 * @param idsPerSecond of each node
 * @param idsPerDay of the whole cluster, in a day of UTC
 * @param namespaces how many it may have, deleted ones included
 */
public record TenantLimits(long idsPerSecond, long idsPerDay, long namespaces) {

  /** No limits but those of the cluster. */
  public static final TenantLimits NONE = new TenantLimits(0, 0, 0);

  /** The most that a limit of namespaces can say; the cost of a new one grows with it. */
  public static final long NAMESPACES_MAX = 100_000;

  /** Whether no value is out of bounds. */
  public boolean isValid() {
    return idsPerSecond >= 0 && idsPerDay >= 0 && namespaces >= 0 && namespaces <= NAMESPACES_MAX;
  }
}
