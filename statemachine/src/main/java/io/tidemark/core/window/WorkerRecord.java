package io.tidemark.core.window;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TimeWindow;

/**
 * What is stored of a worker number that was ever claimed.
 *
 * @param owner the last claimant; {@link IncarnationNumber#NONE} after a release
 * @param node the last claimant's node
 * @param window the last granted window; its end only rises, but for a release by the owner itself
 * @param windowNonce nonce of the command that granted it, or of a later claim that found it
 *     granted: what its owner proposed with a lower nonce was not meant for it
 */
public record WorkerRecord(
    IncarnationNumber owner, NodeName node, TimeWindow window, long windowNonce) {

  /** Where these records are stored. */
  public static final TableId<WorkerKey, WorkerRecord> TABLE = new TableId<>("workers", 5);

  WorkerRecord claimedAgain(long nonce) {
    return new WorkerRecord(owner, node, window, Math.max(windowNonce, nonce));
  }
}
