package io.tidemark.replica.snapshot;

import io.tidemark.snapshot.SnapshotSummary;
import java.io.IOException;

/** Port: is notified of the snapshots that this member takes. It must not block. */
public interface SnapshotEvents {

  /** A snapshot is durable and verified, so the log before it may be purged. */
  default void snapshotTaken(SnapshotSummary snapshot) {}

  /**
   * A snapshot could not be taken. The node keeps running, and the log grows until a later attempt
   * succeeds.
   */
  default void snapshotFailed(IOException reason) {}
}
