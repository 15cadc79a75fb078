package io.tidemark.node.service;

import io.tidemark.node.peer.MemberChange;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;

/**
 * Changes the cluster's membership. Every method can block for several seconds, so call it from a
 * virtual thread.
 */
public interface ClusterMembership {

  /**
   * Starts or continues a membership change. The call is idempotent.
   *
   * @return a success even while the change is still in progress
   */
  Result<Changed> change(RequestContext context, MemberChange change);

  /**
   * An accepted membership change.
   *
   * @param done false while it is in progress
   * @param membersIndex the log index of the configuration in effect; -1 while it is in progress
   */
  record Changed(boolean done, long membersIndex) {}
}
