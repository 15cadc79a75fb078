package io.tidemark.findings;

import io.tidemark.core.value.NamespaceKey;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.register.compensation.CompensationService;
import io.tidemark.node.service.request.Caller;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a finding is about.
 *
 * @param tenant null for the caller's own
 * @param owner the tenant, even if it is the caller's; empty if there is none
 * @param name the namespace, quota or limit; else empty
 */
record Subject(
    @Nullable String node,
    @Nullable String tenant,
    @Nullable String namespace,
    @Nullable String transaction,
    @Nullable String compensationState,
    @Nullable Instant end,
    String owner,
    String name) {

  static Subject node(@Nullable String name) {
    return new Subject(name, null, null, null, null, null, "", "");
  }

  static Subject limit(String name) {
    return new Subject(null, null, null, null, null, null, "", name);
  }

  static Subject namespace(Caller caller, NamespaceKey key, @Nullable Instant end) {
    String name = key.name().value();
    return new Subject(
        null, unlessOwn(caller, key.tenant()), name, null, null, end, key.tenant().value(), name);
  }

  /**
   * @param quota empty if it is about none
   */
  static Subject tenant(Caller caller, TenantId tenant, String quota) {
    return new Subject(
        null, unlessOwn(caller, tenant), null, null, null, null, tenant.value(), quota);
  }

  static Subject transaction(Caller caller, TenantId tenant, String id) {
    return new Subject(null, unlessOwn(caller, tenant), null, id, null, null, tenant.value(), "");
  }

  static Subject compensations(CompensationService.Phase state) {
    return new Subject(null, null, null, null, ApiNames.of(state), null, "", "");
  }

  private static @Nullable String unlessOwn(Caller caller, TenantId tenant) {
    return tenant.equals(caller.tenant()) ? null : tenant.value();
  }

  /** Returns what follows the subject's name in a message. */
  String ofTenant() {
    return tenant == null ? "" : " of tenant " + tenant;
  }

  /** Returns what a command needs to reach the subject. */
  String tenantOption() {
    return tenant == null ? "" : " --tenant " + tenant;
  }
}
