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
 */
record Subject(
    @Nullable String node,
    @Nullable String tenant,
    @Nullable String namespace,
    @Nullable String transaction,
    @Nullable String compensationState,
    @Nullable Instant end) {

  static Subject node(@Nullable String name) {
    return new Subject(name, null, null, null, null, null);
  }

  static Subject namespace(Caller caller, NamespaceKey key, @Nullable Instant end) {
    return new Subject(null, unlessOwn(caller, key.tenant()), key.name().value(), null, null, end);
  }

  static Subject tenant(Caller caller, TenantId tenant) {
    return new Subject(null, unlessOwn(caller, tenant), null, null, null, null);
  }

  static Subject transaction(Caller caller, TenantId tenant, String id) {
    return new Subject(null, unlessOwn(caller, tenant), null, id, null, null);
  }

  static Subject compensations(CompensationService.Phase state) {
    return new Subject(null, null, null, null, ApiNames.of(state), null);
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
