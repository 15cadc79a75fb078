package io.tidemark.replica.transfer;

import io.tidemark.core.value.NodeName;
import java.io.IOException;

/** Port: asks a follower to download a checkpoint from this leader. */
@FunctionalInterface
public interface CheckpointOffers {
  /**
   * Sends the offer, and returns the follower's progress. Blocks for a bounded time.
   *
   * @param address the follower's address in Raft's configuration
   * @param index the last log index in the snapshot
   */
  DownloadProgress offer(NodeName follower, String address, String manifestId, long index)
      throws IOException;
}
