package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.Map;

/**
 * What a leader has learned by asking its possible successors.
 *
 * @param responses without the voters that didn't respond
 * @param repeated see {@link Action.Probe}
 */
record ProbeResult(
    boolean leaderCanWriteArchive, Map<NodeName, Response> responses, boolean repeated) {

  /**
   * @param canWriteArchive true if there is none
   * @param draining whether it is drained or stopping
   * @param serves whether it is ready for clients, and not draining
   * @param caughtUp whether it follows this leader, and has applied nearly all entries
   * @param inPreferredZone whether it is in the leader's preferred zone, and prefers no other
   */
  record Response(
      boolean canWriteArchive,
      boolean draining,
      boolean serves,
      boolean caughtUp,
      boolean inPreferredZone) {

    boolean keepsUp() {
      return serves && caughtUp;
    }
  }
}
