package io.tidemark.node.operate;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.leadership.LeaderPlacement;
import io.tidemark.node.cluster.peer.LeadershipTransfer;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Peers;
import io.tidemark.node.config.Zones;
import io.tidemark.node.log.ReplicatedLog;
import io.tidemark.node.support.schedule.Recurring;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands leadership to the preferred zone when {@link LeaderPlacement} says so. */
public final class LeaderZoneService {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderZoneService.class);
  private static final long POLL_MILLIS = 1_000;
  private static final long STATUS_MILLIS_MAX = 800;
  private static final long HAND_OVER_MILLIS_MAX = 2_000;

  private final NodeName self;
  private final Zones zones;
  private final ReplicatedLog log;
  private final Peers peers;
  private final Predicate<NodeName> isFit;
  private final LongSupplier nanos;
  private final LeaderPlacement placement;

  /**
   * Creates the service without starting it.
   *
   * @param isFit whether a voter could write the archive; may block
   */
  public LeaderZoneService(
      NodeName self,
      Zones zones,
      ReplicatedLog log,
      Peers peers,
      Predicate<NodeName> isFit,
      LongSupplier nanos) {
    this.self = self;
    this.zones = zones;
    this.log = log;
    this.peers = peers;
    this.isFit = isFit;
    this.nanos = nanos;
    this.placement = new LeaderPlacement(self, zones.preferredLeader());
  }

  /**
   * Starts polling, if this node prefers a zone other than its own.
   *
   * @param thread a single thread that may block for a few seconds
   */
  public void start(ScheduledExecutorService thread) {
    if (!zones.preferredLeader().isEmpty() && !zones.preferredLeader().equals(zones.own())) {
      Recurring.run(thread, "move leadership to the preferred zone", POLL_MILLIS, this::poll);
    }
  }

  private void poll() {
    NodeName leader = log.leader();
    if (!self.equals(leader)) {
      placement.follows(leader);
      return;
    }
    List<MemberStatus> members = peers.statuses(STATUS_MILLIS_MAX).join();
    placement
        .leads(members, TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong()))
        .filter(isFit)
        .ifPresent(this::handOver);
  }

  private void handOver(NodeName successor) {
    switch (peers.handOver(Optional.of(successor), HAND_OVER_MILLIS_MAX).join()) {
      case LeadershipTransfer.Done(NodeName leader) ->
          LOG.info(
              "leadership was transferred to {}, which is in the preferred zone {}",
              leader,
              zones.preferredLeader());
      case LeadershipTransfer.Failed(String why) ->
          LOG.warn(
              "{} in the preferred zone {} is not known to have taken over leadership: {}",
              successor,
              zones.preferredLeader(),
              why);
    }
  }
}
