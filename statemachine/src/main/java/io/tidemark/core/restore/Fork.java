package io.tidemark.core.restore;

import io.tidemark.core.state.Tables;

/** Turns the state in a backup into the state of a new cluster, identically on every node. */
public sealed interface Fork permits Restoration, ExactRestoration {

  /** Returns the id of the new cluster. */
  String clusterId();

  /**
   * Converts the tables from the backup's state to the new cluster's.
   *
   * @throws IllegalStateException if the backup can't be restored
   */
  void applyTo(Tables tables);
}
