package io.tidemark.http.api.access;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.access.TenantLimits;
import io.tidemark.core.access.TenantRecord;
import io.tidemark.core.namespace.NamespaceRecord;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.http.api.definition.ChangePlan;
import io.tidemark.http.api.namespace.Namespace;
import io.tidemark.http.json.ApiNames;
import io.tidemark.http.json.LongAsString;
import io.tidemark.node.tenant.TenantService.TenantChange;
import io.tidemark.node.tenant.TenantState;
import io.tidemark.node.tenant.TenantStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * @param kept the quotas that a PUT omitted, and whose stored values stayed
 * @param state whether the tenant is served; absent before version 1.2
 * @param deletedAt when the tenant was deleted, if that is known
 * @param purgedRows how many rows its purge has erased so far
 * @param deletedNamespaces after an undelete, the rules of up to 1,000 of its deleted namespaces,
 *     by name. Put a rule again to get its documents and counters back
 * @param dryRun present if the change was only checked
 * @param plan present in the response to the dry run of a PUT
 */
public record Tenant(
    String name,
    TenantQuotas limits,
    long keys,
    @Nullable Instant createdAt,
    @JsonInclude(NON_NULL) @Nullable List<String> inForceOn,
    @JsonInclude(NON_NULL) @Nullable List<HoldingNode> stillHolding,
    @JsonInclude(NON_NULL) @Nullable TenantQuotas previousLimits,
    @JsonInclude(NON_EMPTY) @Nullable List<String> kept,
    @Schema(oneOf = TenantState.class) @Nullable String state,
    @JsonInclude(NON_NULL) @Nullable Instant deletedAt,
    @JsonInclude(NON_NULL) @LongAsString @Nullable Long purgedRows,
    @JsonInclude(NON_NULL) @Nullable Map<String, Object> deletedNamespaces,
    @JsonInclude(NON_NULL) @Nullable Boolean dryRun,
    @JsonInclude(NON_NULL) @Nullable ChangePlan plan) {

  public static Tenant of(TenantStatus status) {
    return of(status, null, List.of(), null, null);
  }

  public static Tenant of(TenantChange change) {
    return of(TenantStatus.of(change.tenant()), change, List.of(), null, null);
  }

  /**
   * Converts the result of a PUT.
   *
   * @param plan null unless it is a dry run
   */
  public static Tenant of(TenantChange change, TenantLimits requested, @Nullable ChangePlan plan) {
    TenantLimits stored = change.tenant().limits();
    List<String> kept = new ArrayList<>();
    if (stored.idsPerSecond() != requested.idsPerSecond()) {
      kept.add("ids_per_second");
    }
    if (stored.idsPerDay() != requested.idsPerDay()) {
      kept.add("ids_per_day");
    }
    if (stored.namespaces() != requested.namespaces()) {
      kept.add("namespaces");
    }
    return of(TenantStatus.of(change.tenant()), change, kept, null, plan);
  }

  public static Tenant undeleted(TenantChange change, List<NamespaceRecord> tombstones) {
    Map<String, Object> rules = new LinkedHashMap<>();
    tombstones.forEach(deleted -> rules.put(deleted.name().value(), Namespace.ruleFields(deleted)));
    return of(TenantStatus.of(change.tenant()), change, List.of(), rules, null);
  }

  private static Tenant of(
      TenantStatus status,
      @Nullable TenantChange change,
      List<String> kept,
      @Nullable Map<String, Object> deletedNamespaces,
      @Nullable ChangePlan plan) {
    TenantRecord stored = status.record();
    boolean purged = status.state() == TenantState.PURGING || status.state() == TenantState.PURGED;
    return new Tenant(
        stored.name().value(),
        TenantQuotas.of(stored.limits()),
        stored.keys(),
        Conversions.time(stored.createdMillis()),
        change == null ? null : Conversions.inForceOn(change.inForce()),
        change == null ? null : Conversions.stillHolding(change.inForce()),
        change == null ? null : change.previous().map(TenantQuotas::of).orElse(null),
        kept,
        ApiNames.of(status.state()),
        Conversions.time(status.deletedMillis()),
        purged ? status.purgedRows() : null,
        deletedNamespaces,
        plan == null ? null : true,
        plan);
  }
}
