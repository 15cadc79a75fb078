package io.tidemark.http.api.access;

import io.tidemark.core.access.TenantLimits;
import io.tidemark.http.json.JsonFields;
import org.jspecify.annotations.Nullable;

/**
 * The request that creates a tenant or changes its quotas.
 *
 * @param limits the quotas; an omitted one stays, and null removes it
 */
public record TenantRequest(@Nullable TenantQuotas limits) {

  /** Returns the quotas that a request body omits. Consumes its fields. */
  public static TenantLimits.Kept omitted(JsonFields body) {
    boolean keepsAll = body.omits("limits");
    return body.object("limits")
        .map(given ->
            new TenantLimits.Kept(
                given.omits("ids_per_second"),
                given.omits("ids_per_day"),
                given.omits("namespaces")))
        .orElse(new TenantLimits.Kept(keepsAll, keepsAll, keepsAll));
  }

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
