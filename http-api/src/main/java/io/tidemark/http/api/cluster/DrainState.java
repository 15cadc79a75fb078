package io.tidemark.http.api.cluster;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.http.json.ApiJson;
import io.tidemark.node.operate.OperationsService;
import org.jspecify.annotations.Nullable;

/**
 * The result of draining or undraining a member.
 *
 * @param node the member
 * @param draining whether it is drained
 * @param leader the current leader
 * @param detail a warning, if something needs attention
 */
@Schema(name = "Duty")
public record DrainState(
    String node, boolean draining, @Nullable String leader, @Nullable String detail) {

  /** Converts the node's result. */
  public static DrainState of(OperationsService.DrainChange change) {
    return new DrainState(
        change.member().value(),
        change.drained(),
        Unknowns.name(change.leader()),
        ApiJson.emptyToNull(change.detail()));
  }
}
