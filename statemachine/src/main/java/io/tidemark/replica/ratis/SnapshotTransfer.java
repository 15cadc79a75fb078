package io.tidemark.replica.ratis;

import io.tidemark.replica.disk.SnapshotStorage;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;

/**
 * Passes only the chunks of the most recent snapshot transfer to Ratis, one at a time and in order.
 *
 * <p>Ratis rejects other chunks too, but then counts each as an operation in progress forever
 * ({@code SnapshotInstallationHandler.checkAndInstallSnapshot}). A follower with an operation in
 * progress never starts an election ({@code FollowerState.roleChangeChecking}).
 *
 * <p>A connection that the leader has abandoned may still deliver the first chunk of an older
 * transfer. This is detected by term and snapshot index, since neither decreases ({@link
 * SnapshotStorage}). The chunks don't reveal which of two transfers of the same snapshot is older,
 * so the one that arrives last wins.
 *
 * <p>Thread-safe.
 */
final class SnapshotTransfer {

  private static final int NONE = -1;

  /** Fair, so that the later of two starting transfers wins. */
  private final ReentrantLock turn = new ReentrantLock(true);

  private String id = "";
  private int next = NONE;

  /** The leader's term and the snapshot's last index in the most recent transfer. */
  private long leaderTerm = NONE;

  private long snapshotIndex = NONE;

  /**
   * Accepts a chunk. The first chunk of a transfer aborts the previous transfer, unless that one is
   * newer.
   *
   * @throws IOException if the chunk is out of order or the request fails; its transfer is then
   *     aborted
   */
  <T> T take(InstallSnapshotRequestProto chunk, AcknowledgementGuard.Request<T> request)
      throws IOException {
    AcknowledgementGuard.awaitTurn(turn::tryLock, GuardedGrpc.WAIT_MILLIS_MAX);
    try {
      if (chunk.getSnapshotChunk().getRequestIndex() == 0) {
        begin(chunk.getLeaderTerm(), chunk.getSnapshotChunk());
      }
      return takeInTurn(chunk.getSnapshotChunk(), request);
    } finally {
      turn.unlock();
    }
  }

  private void begin(long term, SnapshotChunkProto chunk) throws IOException {
    long index = chunk.getTermIndex().getIndex();
    if (term < leaderTerm || (term == leaderTerm && index < snapshotIndex)) {
      throw new IOException(
          "snapshot transfer %s up to entry %d, of term %d, comes late: one up to entry %d, of term %d, has begun since"
              .formatted(chunk.getRequestId(), index, term, snapshotIndex, leaderTerm));
    }
    leaderTerm = term;
    snapshotIndex = index;
    id = chunk.getRequestId();
    next = 0;
  }

  private <T> T takeInTurn(SnapshotChunkProto chunk, AcknowledgementGuard.Request<T> request)
      throws IOException {
    if (chunk.getRequestIndex() != next || !chunk.getRequestId().equals(id)) {
      throw new IOException(
          "chunk %d of snapshot transfer %s is not the next one: the transfer is over"
              .formatted(chunk.getRequestIndex(), chunk.getRequestId()));
    }
    int taken = next;
    next = NONE;
    T response = request.run();
    next = taken + 1;
    return response;
  }
}
