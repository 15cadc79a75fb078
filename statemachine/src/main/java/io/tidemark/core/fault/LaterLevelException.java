package io.tidemark.core.fault;

import io.tidemark.core.value.FeatureLevel;

/**
 * The cluster decides by rules that this version doesn't know. The node must halt, or its state
 * would differ from that of the others.
 */
public final class LaterLevelException extends IllegalStateException {

  private static final long serialVersionUID = 1L;

  public LaterLevelException(int level) {
    super(
        "the cluster is at feature level %d, this version knows %d; upgrade this node"
            .formatted(level, FeatureLevel.LATEST));
  }
}
