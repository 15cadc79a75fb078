package io.tidemark.node.operate.meter;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.tidemark.node.cluster.leadership.LeadershipService;
import io.tidemark.node.cluster.leadership.ProgressWatch;
import io.tidemark.node.cluster.leadership.Reason;
import io.tidemark.node.cluster.peer.MemberHealth;

/** Shows a disk or a network that only half works, and why leadership moves. */
public final class ProgressMeters {

  private ProgressMeters() {}

  /** Registers the meters of a member. */
  public static void register(
      MeterRegistry registry, ProgressWatch progress, LeadershipService leadership) {
    for (Reason reason : Reason.values()) {
      FunctionCounter.builder("tidemark.leadership.moves", leadership, it -> it.moves(reason))
          .description("Transfers and resignations of leadership that this node has started")
          .tag("reason", reason.word())
          .register(registry);
    }
    Gauge.builder("tidemark.stalled.seconds", () -> progress.stalledMillis() / 1e3)
        .description("How long work has been waiting without the log or its applying advancing")
        .register(registry);
    Gauge.builder("tidemark.slow", () -> progress.health().slow() ? 1 : 0)
        .description("1 while most entries take over 200 ms to be written or applied")
        .register(registry);
    Gauge.builder(
            "tidemark.snapshot.stalled.seconds",
            () -> progress.health().snapshotStalledMillis() / 1e3)
        .description("How long the writing of a snapshot has made no progress")
        .register(registry);
    Gauge.builder("tidemark.peer.broken.ratio", progress::cutOffRatio)
        .description(
            "Share of the other members that respond, but can't reach this one or lose its large"
                + " packets")
        .register(registry);
    Gauge.builder("tidemark.peer.late.ratio", () -> lateRatio(progress.health()))
        .description("Share of late responses on this member's best link to another member")
        .register(registry);
  }

  /** If even the best link is bad, the cause is likely to be at this member. */
  private static double lateRatio(MemberHealth health) {
    return health.lateResponses().values().stream()
            .mapToDouble(Integer::doubleValue)
            .min()
            .orElse(0)
        / MemberHealth.RESPONSES;
  }
}
