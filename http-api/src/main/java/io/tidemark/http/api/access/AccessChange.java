package io.tidemark.http.api.access;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.access.AccessMode;
import io.tidemark.http.api.HoldingNode;
import io.tidemark.node.access.AccessControlService.Changed;
import java.util.List;

/**
 * A change of the access mode.
 *
 * @param mode whether credentials are required
 * @param inForceOn members and issuers that have applied the change
 * @param stillHolding members and issuers that may still use the previous state
 */
public record AccessChange(
    @Schema(oneOf = AccessMode.class) String mode,
    List<String> inForceOn,
    List<HoldingNode> stillHolding) {

  /** Converts the node's result. */
  public static AccessChange of(Changed<AccessMode> changed) {
    return new AccessChange(
        changed.value().word(),
        Conversions.inForceOn(changed.inForce()),
        Conversions.stillHolding(changed.inForce()));
  }
}
