package io.tidemark.http.api.cluster;

import io.tidemark.core.state.HistoryLimits;
import io.tidemark.node.operate.LimitService;

/**
 * The limits of the cluster's history, and their use.
 *
 * @param documents refs that have a number
 * @param transactions stored transactions, open or ended
 * @param idempotencyRecords stored results of requests with an idempotency key
 */
public record LimitsReport(LimitUse documents, LimitUse transactions, LimitUse idempotencyRecords) {

  /** Converts the node's result. */
  public static LimitsReport of(LimitService.Status status) {
    HistoryLimits limits = status.limits();
    return new LimitsReport(
        new LimitUse(status.documents(), limits.documents()),
        new LimitUse(status.transactions(), limits.transactions()),
        new LimitUse(status.idempotencyRecords(), limits.idempotencyRecords()));
  }
}
