package io.tidemark.core.access;

import io.tidemark.access.Grant;
import io.tidemark.access.Grants;
import io.tidemark.access.Role;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.command.RejectionReason;
import io.tidemark.core.state.Transition;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Roles that reach the whole cluster belong to the default tenant: in any other, they would show
 * one tenant the data of the rest.
 *
 * <p>The log enforces this from {@link FeatureLevel#CLUSTER_ROLES} on, and nodes check it before
 * they propose, at every level. Credentials that were created earlier keep working.
 */
public final class ClusterRoles {

  private ClusterRoles() {}

  /** Returns the cluster-wide roles among the grants that this tenant should not have. */
  private static List<String> misplaced(TenantId tenant, Grants grants) {
    return tenant.equals(TenantId.DEFAULT)
        ? List.of()
        : grants.list().stream()
            .map(Grant::role)
            .filter(Role::isClusterWide)
            .map(Role::word)
            .distinct()
            .toList();
  }

  /** Returns a warning for each role of a stored credential that its tenant should not have. */
  public static List<String> warnings(TenantId tenant, Grants grants) {
    return misplaced(tenant, grants).stream()
        .map(role ->
            ("role %s is cluster-wide and reaches beyond tenant %s; replace this credential,"
                    + " and grant that role only in tenant default")
                .formatted(role, tenant))
        .toList();
  }

  /** Returns a rejection if the tenant can't have a new credential with these grants, or null. */
  public static @Nullable Rejected refusal(TenantId tenant, Grants grants) {
    List<String> roles = misplaced(tenant, grants);
    return roles.isEmpty()
        ? null
        : Rejected.of(
            RejectionReason.NOT_ALLOWED,
            ("tenant %s gets no new key, secret or token issuer with a cluster-wide role (%s),"
                    + " which reaches other tenants; grant that role in tenant default instead")
                .formatted(tenant, String.join(", ", roles)));
  }

  /** Applies the same check in the log, if the cluster's feature level enables it. */
  static @Nullable Rejected refusal(Transition transition, TenantId tenant, Grants grants) {
    return transition.featureLevel() < FeatureLevel.CLUSTER_ROLES ? null : refusal(tenant, grants);
  }

  /** Returns the lowest feature level that supports all of these roles. */
  public static int featureLevel(Grants grants) {
    return grants.list().stream()
        .mapToInt(grant ->
            switch (grant.role()) {
              case ROOT, OPERATOR, ADMIN, ISSUER, READER, AUDITOR, MONITOR -> FeatureLevel.ACCESS;
              case CLUSTER_AUDITOR, BACKUP -> FeatureLevel.CLUSTER_ROLES;
              case COUNTER -> FeatureLevel.COUNTER_ROLE;
              case CONFIG_READER, CONFIG_WRITER -> FeatureLevel.CONFIG_ROLES;
            })
        .max()
        .orElse(FeatureLevel.ACCESS);
  }
}
