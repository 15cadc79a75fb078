package io.tidemark.node.access;

import io.tidemark.access.Grants;
import io.tidemark.core.access.ClusterRoles;
import io.tidemark.core.command.Outcome.Rejected;
import io.tidemark.core.value.FeatureLevel;
import io.tidemark.core.value.TenantId;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;

/** Checks the grants of a new credential before anything is proposed. */
final class GrantCheck {

  private GrantCheck() {}

  /**
   * Refuses the request unless the tenant may have a credential with these grants.
   *
   * @param level the cluster's feature level. A member of an older version could not decode an
   *     entry with a role that it doesn't know, so such an entry must not reach the log
   */
  static void requireAllowed(TenantId tenant, Grants grants, int level) {
    Rejected misplaced = ClusterRoles.refusal(tenant, grants);
    if (misplaced != null) {
      throw ProblemException.of(misplaced);
    }
    int needed = ClusterRoles.featureLevel(grants);
    if (needed > Math.max(level, FeatureLevel.ACCESS)) {
      throw ProblemException.refused(
          Problem.Code.UNKNOWN_FEATURE,
          ("the roles cluster-auditor and backup need feature level %d, the cluster is at %d;"
                  + " upgrade every member and finish the upgrade first")
              .formatted(needed, level));
    }
  }
}
