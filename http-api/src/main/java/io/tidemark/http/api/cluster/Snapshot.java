package io.tidemark.http.api.cluster;

import io.tidemark.node.operate.OperationsService;

/**
 * A member's newest local snapshot.
 *
 * @param node the member
 * @param taken false if the previous snapshot was up to date
 * @param term term of the newest snapshot's last entry
 * @param index index of the newest snapshot's last entry
 * @param sizeBytes size of the snapshot file
 * @param millis how long it took
 */
public record Snapshot(
    String node, boolean taken, long term, long index, long sizeBytes, long millis) {

  /** Converts the node's result. */
  public static Snapshot of(OperationsService.Snapshot snapshot) {
    return new Snapshot(
        snapshot.member().value(),
        snapshot.taken(),
        snapshot.end().term(),
        snapshot.end().index(),
        snapshot.sizeBytes(),
        snapshot.tookMillis());
  }
}
