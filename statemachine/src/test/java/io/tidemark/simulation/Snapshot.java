package io.tidemark.simulation;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.state.EpochFloor;
import io.tidemark.core.value.LogPosition;

/**
 * A copy of a replica's rows on its disk.
 *
 * @param index the last log index that it includes
 */
record Snapshot(long index, SimulatedStore rows) {

  private static final String CLUSTER_ID = "00000000-0000-4000-8000-000000000000";

  /** What every member of a new cluster starts from. */
  static Snapshot genesis(Scenario scenario) {
    SimulatedStore rows = new SimulatedStore(CLUSTER_ID);
    rows.writeOnly(tables -> {
      ReplicatedState.begin(tables, CLUSTER_ID);
      ClusterRecord begun = tables.cluster();
      tables.putCluster(
          new ClusterRecord(
              begun.clusterId(),
              begun.epoch(),
              begun.featureLevel(),
              begun.applied(),
              begun.replicatedTimeMillis(),
              scenario.firstIncarnation(),
              begun.nextNamespaceNumber(),
              begun.rows(),
              scenario.rowsMax(),
              begun.members(),
              begun.clockMillis(),
              begun.current(),
              begun.secret(),
              begun.lineage(),
              EpochFloor.NONE));
    });
    return new Snapshot(begunIndex(rows), rows);
  }

  /** What every member of a restored cluster starts from. Here its log begins like a new one's. */
  static Snapshot restored(SimulatedStore rows) {
    ClusterRecord restored = rows.cluster();
    ClusterRecord rewound =
        new ClusterRecord(
            restored.clusterId(),
            restored.epoch(),
            restored.featureLevel(),
            LogPosition.NOTHING,
            restored.replicatedTimeMillis(),
            restored.nextIncarnation(),
            restored.nextNamespaceNumber(),
            restored.rows(),
            restored.rowsMax(),
            restored.members(),
            restored.clockMillis(),
            restored.current(),
            restored.secret(),
            restored.lineage(),
            restored.floor());
    rows.writeOnly(tables -> tables.putCluster(rewound));
    return new Snapshot(begunIndex(rows), rows);
  }

  private static long begunIndex(SimulatedStore rows) {
    return rows.cluster().applied().index();
  }
}
