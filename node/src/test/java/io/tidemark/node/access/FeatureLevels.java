package io.tidemark.node.access;

import io.tidemark.core.state.ClusterRecord;
import io.tidemark.node.issue.TestingNode;

/** Puts a test's cluster at a feature level, as before or after an upgrade. */
final class FeatureLevels {

  private FeatureLevels() {}

  static void set(TestingNode node, int level) {
    ClusterRecord c = node.log.store().read(view -> view.cluster());
    ClusterRecord changed =
        new ClusterRecord(
            c.clusterId(),
            c.epoch(),
            level,
            c.applied(),
            c.replicatedTimeMillis(),
            c.nextIncarnation(),
            c.nextNamespaceNumber(),
            c.rows(),
            c.rowsMax(),
            c.members(),
            c.clockMillis(),
            c.current(),
            c.secret(),
            c.lineage());
    node.log.store().writeOnly(tables -> tables.putCluster(changed));
  }
}
