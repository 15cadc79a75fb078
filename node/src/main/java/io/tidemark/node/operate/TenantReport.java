package io.tidemark.node.operate;

import io.tidemark.core.value.TenantId;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * What can lock a tenant out while the cluster is healthy.
 *
 * @param quotas those that are set, the fullest first
 * @param keys one for each tenant with a key that expires, the earliest first
 */
public record TenantReport(List<QuotaUse> quotas, List<KeyExpiry> keys) {

  /** The report of a cluster without quotas and expiring keys. */
  public static final TenantReport EMPTY = new TenantReport(List.of(), List.of());

  /** A quota that can be used up. */
  public enum Quota {
    /** Its use includes the shares that nodes have reserved and not issued yet. */
    IDS_PER_DAY,
    NAMESPACES;

    /** Returns the name used in the API. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** How much of a quota a tenant has used. */
  public record QuotaUse(TenantId tenant, Quota quota, long used, long max) {

    /** Returns 1 or more if the quota is used up. */
    public double share() {
      return (double) used / max;
    }
  }

  /** When the next of a tenant's API keys expires. */
  public record KeyExpiry(TenantId tenant, Instant end) {}
}
