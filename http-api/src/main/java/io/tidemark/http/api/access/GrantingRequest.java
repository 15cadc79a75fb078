package io.tidemark.http.api.access;

import io.tidemark.access.Grants;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.api.NameChecks;
import io.tidemark.http.json.FieldErrors;
import io.tidemark.http.json.Validated;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request that grants roles in a tenant. */
public interface GrantingRequest extends Validated {

  /** The error message for a request without grants. */
  String GRANTS_REQUIRED =
      "is required, such as [{\"role\":\"issuer\",\"namespaces\":[\"orders*\"]}]; roles are "
          + RoleGrant.ROLES;

  /** Returns the tenant as it was given. */
  @Nullable String tenant();

  /** Returns the grants as they were given. */
  List<RoleGrant> grants();

  /** Returns the tenant; empty for the caller's. */
  default Optional<TenantId> toTenant() {
    return Optional.ofNullable(tenant()).map(TenantId::new);
  }

  /** Returns the grants of a valid request. */
  default Grants toGrants() {
    return new Grants(grants().stream().map(RoleGrant::toGrant).toList());
  }

  @Override
  default void validate(FieldErrors errors) {
    String tenant = tenant();
    // Tenant names have the same syntax as namespace names.
    if (tenant != null && !NamespaceName.isValid(tenant)) {
      errors.addError("tenant", NameChecks.NOT_A_NAMESPACE.replace("namespace", "tenant"));
    }
    if (grants().isEmpty()) {
      errors.addError("grants", GRANTS_REQUIRED);
    }
  }
}
