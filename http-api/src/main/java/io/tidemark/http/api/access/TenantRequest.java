package io.tidemark.http.api.access;

import io.tidemark.core.access.TenantLimits;
import org.jspecify.annotations.Nullable;

/**
 * The request that creates a tenant or changes its quotas.
 *
 * @param limits the quotas; an omitted one is unlimited
 */
public record TenantRequest(@Nullable TenantQuotas limits) {

  /** Returns the limits for the node. */
  public TenantLimits toLimits() {
    return limits == null
        ? TenantLimits.NONE
        : new TenantLimits(
            Limits.toNode(limits.idsPerSecond()),
            Limits.toNode(limits.idsPerDay()),
            Limits.toNode(limits.namespaces()));
  }
}
