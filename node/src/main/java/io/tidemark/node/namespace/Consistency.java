package io.tidemark.node.namespace;

import io.tidemark.node.log.ClusterState;
import io.tidemark.node.service.request.RequestContext;

/** How fresh a read must be. */
public enum Consistency {
  /** Reflects everything committed before the read; needs a quorum. */
  LINEARIZABLE,
  /** Reflects what this node has applied. */
  LOCAL;

  /** Waits until local reads are this fresh. */
  void ensure(ClusterState state, RequestContext context) {
    if (this == LINEARIZABLE) {
      state.during(context).catchUp();
    }
  }
}
