package io.tidemark.http.api.access;

import io.tidemark.access.AccessKeyId;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.node.access.AccessControlService.Changed;
import java.util.List;

/**
 * The response to a revocation.
 *
 * @param id the key id
 * @param revoked true
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 */
public record RevokedKey(
    String id, boolean revoked, List<String> inForceOn, List<HoldingNode> stillHolding) {

  /** Converts the node's result. */
  public static RevokedKey of(Changed<AccessKeyId> revoked) {
    return new RevokedKey(
        revoked.value().value(),
        true,
        Conversions.inForceOn(revoked.inForce()),
        Conversions.stillHolding(revoked.inForce()));
  }
}
