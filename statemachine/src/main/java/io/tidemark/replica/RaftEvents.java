package io.tidemark.replica;

import io.tidemark.core.value.NodeName;
import io.tidemark.replica.snapshot.SnapshotEvents;
import io.tidemark.replica.transfer.TransferEvents;
import org.jspecify.annotations.Nullable;

/**
 * Port: is notified of events of this Raft member. It is called on Ratis threads, some of which
 * hold Ratis locks, so it must not block or call the server.
 */
public interface RaftEvents extends SnapshotEvents, TransferEvents {

  /** An observer that ignores everything. */
  RaftEvents NONE = new RaftEvents() {};

  /**
   * The leader that this node knows has changed.
   *
   * @param leader null if this node has just lost its leadership, or has seen no leader for longer
   *     than {@code RaftSettings.NO_LEADER_MILLIS}
   */
  default void leaderChanged(@Nullable NodeName leader) {}

  /**
   * This node is the leader, and the follower has not responded for {@code
   * RaftSettings.SLOW_MILLIS}.
   */
  default void followerSlow(NodeName follower) {}

  /** A peer request, sent or received by this node, reached another node than its addressee. */
  default void peerMismatch() {}

  /** A snapshot from the leader was rejected and discarded. The leader sends it again. */
  default void snapshotRefused(RuntimeException reason) {}
}
