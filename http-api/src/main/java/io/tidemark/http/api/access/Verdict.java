package io.tidemark.http.api.access;

import io.tidemark.access.Grant;
import io.tidemark.node.access.AccessControlService;
import org.jspecify.annotations.Nullable;

/**
 * The result of a permission check.
 *
 * @param allowed whether the key has the permission
 * @param by the grant that allows it
 * @param detail a human-readable explanation
 */
public record Verdict(boolean allowed, @Nullable RoleGrant by, String detail) {

  /** Converts the node's result. */
  public static Verdict of(AccessControlService.Verdict verdict) {
    Grant grant = verdict.grant();
    return new Verdict(
        verdict.allowed(), grant == null ? null : RoleGrant.of(grant), verdict.detail());
  }
}
