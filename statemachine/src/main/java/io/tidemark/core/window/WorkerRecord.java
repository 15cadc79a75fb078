package io.tidemark.core.window;

import io.tidemark.core.state.TableId;
import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.core.value.TimeWindow;
import io.tidemark.core.value.WorkerRange;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a worker number that has been claimed.
 *
 * @param owner the last claimant; {@link IncarnationNumber#NONE} after a release
 * @param node the last claimant's node
 * @param window the last granted window; its end decreases only when the owner releases it
 * @param windowNonce the nonce of the command that granted the window, or of a later repeated
 *     claim. The owner's commands with a lower nonce are stale
 * @param workers the range that the owner claimed from; null for the whole class
 */
public record WorkerRecord(
    IncarnationNumber owner,
    NodeName node,
    TimeWindow window,
    long windowNonce,
    @Nullable WorkerRange workers) {

  /** Where these records are stored. */
  public static final TableId<WorkerKey, WorkerRecord> TABLE = new TableId<>("workers", 5);

  boolean isHeldBy(IncarnationNumber incarnation, @Nullable WorkerRange range) {
    return owner.equals(incarnation) && Objects.equals(workers, range);
  }

  WorkerRecord claimedAgain(long nonce) {
    return new WorkerRecord(owner, node, window, Math.max(windowNonce, nonce), workers);
  }
}
