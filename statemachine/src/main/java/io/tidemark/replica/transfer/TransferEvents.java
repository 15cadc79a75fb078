package io.tidemark.replica.transfer;

/** Port: is notified of checkpoint transfers. It must not block. */
public interface TransferEvents {
  /** This follower has yet to download or verify this many bytes; 0 if no transfer is running. */
  default void checkpointRemaining(long bytes) {}

  /** This follower has received a part of a checkpoint. */
  default void checkpointReceived(int bytes) {}

  /** This leader has sent a part of a checkpoint. */
  default void checkpointSent(int bytes) {}

  /** This leader now retains a snapshot and its log for this many followers. */
  default void followersCatchingUp(int followers) {}

  /** This leader stopped retaining a snapshot, because a follower had stalled or was too slow. */
  default void catchUpAbandoned() {}
}
