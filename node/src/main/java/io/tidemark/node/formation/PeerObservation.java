package io.tidemark.node.formation;

import io.tidemark.core.access.RootKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one round of probes revealed about a peer. */
public sealed interface PeerObservation {

  /** The peer did not respond. */
  record Silent(String reason) implements PeerObservation {}

  /** The peer responded, but has not read its disk yet. */
  record Starting() implements PeerObservation {}

  /** The peer has a different name, peer list or root key than expected. */
  record Mismatch(String detail) implements PeerObservation {}

  /**
   * Classifies a peer that has not formed a cluster yet. All founders must have the same root key,
   * or none; a peer with a different key is a mismatch.
   *
   * @param stage empty or prepared
   * @param theirs the peer's root key, or null
   * @param own this node's root key, or null
   */
  static PeerObservation ofFounder(Stage stage, @Nullable RootKey theirs, @Nullable RootKey own) {
    return Objects.equals(theirs, own)
        ? new At(stage)
        : new Mismatch(
            "was given %s, this node %s; give all nodes of a new cluster the same root_key_file, or none"
                .formatted(named(theirs), named(own)));
  }

  private static String named(@Nullable RootKey root) {
    return root == null ? "no root key" : "root key " + root.id();
  }

  /**
   * The peer is configured with the same peers, or is already a member.
   *
   * @param stage the stage on its disk
   * @param sawRaft whether it has observed this node running Raft
   */
  record At(Stage stage, boolean sawRaft) implements PeerObservation {

    /** Describes a peer that has not observed this node running Raft. */
    public At(Stage stage) {
      this(stage, false);
    }
  }
}
