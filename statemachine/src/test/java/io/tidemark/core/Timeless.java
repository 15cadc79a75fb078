package io.tidemark.core;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.LogPosition;
import java.util.Collections;

/** What a refused command may not change of the cluster's record: all but place and time. */
public final class Timeless {

  private Timeless() {}

  /** The record without the place in the log, the clocks and replicated time. */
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
