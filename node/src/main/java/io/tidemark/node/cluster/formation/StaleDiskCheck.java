package io.tidemark.node.cluster.formation;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Probe.ObservedProgress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Detects a stale copy of a member's disk by comparing it with what other members have observed.
 * Raft relies on every member remembering its votes and entries. A disk that was rolled back has
 * lost some of them, so its node must not vote.
 *
 * <p>There are no false positives. A process records its nonce before it proposes its registration,
 * so any incarnation that others know is on the disk by number or by nonce. An index is observed
 * for a node only after that node has reported it as committed and flushed.
 *
 * <p>These observations come from the log and from Raft, so members of every release have them.
 * They count only at a start; {@link Sightings} count whenever members meet.
 */
public final class StaleDiskCheck {

  private StaleDiskCheck() {}

  /**
   * Compares this node's disk with the observations of its peers.
   *
   * @param own the incarnation and nonce in the identity file, and the last index of the log or
   *     snapshot
   * @param observations the progress that each peer has observed for this node
   * @return why this node must not vote, or empty
   */
  public static Optional<String> finding(
      ObservedProgress own, SortedMap<NodeName, ObservedProgress> observations) {
    for (Map.Entry<NodeName, ObservedProgress> entry : observations.entrySet()) {
      ObservedProgress seen = entry.getValue();
      if (seen.incarnation() > own.incarnation()
          && !seen.processNonce().equals(own.processNonce())) {
        return Optional.of(
            "node %s has seen its incarnation %d, this directory knows of %d"
                .formatted(entry.getKey(), seen.incarnation(), own.incarnation()));
      }
      if (seen.heldIndex() > own.heldIndex()) {
        return Optional.of(
            "node %s has seen it hold log index %d, this directory ends at %d"
                .formatted(entry.getKey(), seen.heldIndex(), own.heldIndex()));
      }
    }
    return Optional.empty();
  }

  /**
   * An older copy may be the best that is left, so only a cluster that serves can do without it.
   */
  public static String advice(NodeName self, Path dataDir, String finding) {
    return "data directory %s of node %s is an older copy: %s. It could issue IDs again. Put the newest directory back. Failing that, if the other voters serve without this node, empty the directory and run 'tidemark member rejoin %s'. If they don't, keep every node's directory, and restore the cluster from the newest or from its archive: see tidemark snapshot restore --help"
        .formatted(dataDir, self, finding, self);
  }
}
