package io.tidemark.core;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import java.util.Collections;

/** The part of the cluster record that a rejected command must not change. */
public final class StableClusterFields {

  private StableClusterFields() {}

  /** Returns the record without its log position, clocks and replicated time. */
  public static ClusterRecord of(ClusterRecord cluster) {
    return new ClusterRecord(
        cluster.clusterId(),
        cluster.epoch(),
        cluster.featureLevel(),
        LogPosition.NOTHING,
        0,
        cluster.nextIncarnation(),
        cluster.nextNamespaceNumber(),
        cluster.rows(),
        cluster.rowsMax(),
        cluster.members(),
        Collections.emptySortedMap(),
        cluster.current(),
        cluster.secret(),
        cluster.lineage(),
        cluster.floor());
  }
}
