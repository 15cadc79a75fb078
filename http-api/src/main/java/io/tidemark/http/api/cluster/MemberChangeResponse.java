package io.tidemark.http.api.cluster;

import io.swagger.v3.oas.annotations.media.Schema;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.operate.MembershipService;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a membership change.
 *
 * @param name the member's name
 * @param state repeat the request while the change is in progress
 * @param configurationIndex log index of this change
 */
@Schema(name = "MemberChange")
public record MemberChangeResponse(
    String name, @Schema(oneOf = Progress.class) String state, @Nullable Long configurationIndex) {

  /** Whether the change is complete. */
  public enum Progress {
    DONE,
    IN_PROGRESS
  }

  /** Converts the node's result. */
  public static MemberChangeResponse of(NodeName name, MembershipService.Changed changed) {
    return changed.done()
        ? new MemberChangeResponse(name.value(), ApiNames.of(Progress.DONE), changed.membersIndex())
        : new MemberChangeResponse(name.value(), ApiNames.of(Progress.IN_PROGRESS), null);
  }
}
