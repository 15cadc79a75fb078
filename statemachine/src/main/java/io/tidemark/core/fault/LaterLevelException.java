package io.tidemark.core.fault;

import io.tidemark.core.value.FeatureLevel;

/**
 * Thrown when the cluster is at a feature level that this version doesn't support. The node must
 * halt, or its state would diverge from the other replicas.
 */
public final class LaterLevelException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  public LaterLevelException(int level) {
    super(
        "the cluster is at feature level %d, this version knows %d; upgrade this node"
            .formatted(level, FeatureLevel.LATEST));
  }
}
