package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.config.Zones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** All that a member measures during one term as the leader. Not thread-safe. */
final class LeaderSensors {

  final long term;
  final Probes probes;

  private final LeadershipService.Parts parts;
  private final Timeouts timeouts;
  private final DiskSensor disk;
  private final NetworkSensor network;
  private final ZoneSensor zone;
  private long archiveFailingMillis;

  /**
   * @param predecessor the last other leader that this member knew
   */
  LeaderSensors(LeadershipService.Parts parts, long term, @Nullable NodeName predecessor) {
    this.term = term;
    this.parts = parts;
    this.timeouts = new Timeouts(parts.electionMillisMax());
    this.probes = new Probes(parts.raft(), parts.cluster(), parts.zones());
    this.disk = new DiskSensor(parts.raft(), parts.peers());
    this.network = new NetworkSensor(parts.raft(), parts.peers(), timeouts);
    this.zone = new ZoneSensor(probes, parts.peers(), predecessor);
  }

  /** Must be called every {@link ProgressWatch#POLL_MILLIS}, because time is counted in polls. */
  void poll(long nowMillis) {
    Voters voters = parts.raft().voters();
    Map<NodeName, Long> stored = parts.raft().matchIndexes(timeouts.electionMillisMax());
    disk.poll(voters, stored);
    network.poll(voters, stored);
    archiveFailingMillis =
        parts.cluster().isArchiveFailing() ? archiveFailingMillis + ProgressWatch.POLL_MILLIS : 0;
    Zones zones = parts.zones();
    if (!zones.preferredLeader().isEmpty() && !zones.preferredLeader().equals(zones.own())) {
      Set<NodeName> others = new HashSet<>(voters.current());
      others.remove(parts.raft().self());
      zone.poll(others, nowMillis);
    }
  }

  Observation observe(long nowMillis, boolean drained, Map<Reason, ProbeResult> results) {
    PeerHealth peers = parts.peers();
    List<Observation.Follower> followers = new ArrayList<>();
    parts
        .raft()
        .matchIndexes(timeouts.electionMillisMax())
        .forEach((name, matchIndex) ->
            followers.add(
                new Observation.Follower(
                    name,
                    peers.of(name),
                    matchIndex,
                    peers.lagMillis(name),
                    network.replacesLostEntries(name),
                    network.replacesBrokenLinks(name),
                    zone.isReady(name, nowMillis))));
    Observation.Leader leader =
        new Observation.Leader(
            parts.cluster().health(),
            disk.writing(),
            disk.applying(),
            disk.notAppliedMillis(),
            network.notCommittedMillis(),
            peers.lowestLateRatio(parts.raft().self()),
            network.cutOffMillis(),
            archiveFailingMillis,
            drained,
            parts.candidacy().wasReplaced());
    return new Observation(
        nowMillis,
        term,
        timeouts,
        parts.raft().voters(),
        parts.cluster().isArchiveSync(),
        leader,
        List.copyOf(followers),
        results);
  }
}
