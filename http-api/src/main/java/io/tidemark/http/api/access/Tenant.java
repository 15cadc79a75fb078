package io.tidemark.http.api.access;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.node.access.AccessControlService.Propagation;
import io.tidemark.node.access.AccessControlService.TenantChange;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An owner of namespaces and keys.
 *
 * @param name the tenant name
 * @param limits the tenant's quotas
 * @param keys number of API keys
 * @param createdAt when the tenant was created
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 * @param previousLimits the quotas that a change has replaced
 */
public record Tenant(
    String name,
    TenantQuotas limits,
    long keys,
    @Nullable Instant createdAt,
    @JsonInclude(NON_NULL) @Nullable List<String> inForceOn,
    @JsonInclude(NON_NULL) @Nullable List<HoldingNode> stillHolding,
    @JsonInclude(NON_NULL) @Nullable TenantQuotas previousLimits) {

  /** Converts the node's result. The change is null for a read. */
  public static Tenant of(TenantRecord stored, @Nullable TenantChange change) {
    Propagation propagation = change == null ? null : change.inForce();
    return new Tenant(
        stored.name().value(),
        TenantQuotas.of(stored.limits()),
        stored.keys(),
        Conversions.time(stored.createdMillis()),
        propagation == null ? null : Conversions.inForceOn(propagation),
        propagation == null ? null : Conversions.stillHolding(propagation),
        change == null ? null : change.previous().map(TenantQuotas::of).orElse(null));
  }
}
