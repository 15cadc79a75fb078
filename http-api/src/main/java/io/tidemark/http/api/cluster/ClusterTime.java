package io.tidemark.http.api.cluster;

import io.tidemark.node.operate.TimeService;
import io.tidemark.node.service.request.DurationText;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of replicated time.
 *
 * @param replicatedTime the time that the cluster records
 * @param heldTime the time of the majority's clocks, while it is beyond a limit
 * @param stepLimit the largest step that needs no confirmation, such as 60d; null below feature
 *     level 10
 * @param jumpLimit the same for clocks that jump while the voters run, such as 1h
 */
public record ClusterTime(
    @Nullable Instant replicatedTime,
    @Nullable Instant heldTime,
    @Nullable String stepLimit,
    @Nullable String jumpLimit) {

  /** Converts the node's result. */
  public static ClusterTime of(TimeService.Status status) {
    return new ClusterTime(
        Unknowns.time(status.replicatedMillis()),
        Unknowns.time(status.heldMillis()),
        limit(status.limitMillis()),
        limit(status.jumpLimitMillis()));
  }

  private static @Nullable String limit(long millis) {
    return millis == 0 ? null : DurationText.of(millis);
  }
}
