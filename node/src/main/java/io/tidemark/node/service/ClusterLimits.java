package io.tidemark.node.service;

import io.tidemark.core.limit.LimitCommand;
import io.tidemark.core.state.HistoryLimits;
import io.tidemark.node.service.request.RequestContext;
import io.tidemark.node.service.request.Result;

/**
 * Reads and changes the limits of the history. Every method can block until the request deadline,
 * so call it from a virtual thread.
 */
public interface ClusterLimits {

  /** Returns the limits and their use. */
  Result<Status> get(RequestContext context);

  /** Changes limits for the whole cluster. */
  Result<Status> set(RequestContext context, LimitCommand.SetLimits change);

  /** The limits in effect, and how many records of each kind are stored. */
  record Status(HistoryLimits limits, long documents, long transactions, long idempotencyRecords) {}
}
