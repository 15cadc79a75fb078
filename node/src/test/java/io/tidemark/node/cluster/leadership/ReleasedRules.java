package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.SimulatedRaft.ELECTION_MILLIS_MAX;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.config.Zones;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The rules that move leadership. Those of {@code Archiver} and {@code DrainService} are restated
 * here, because they block.
 */
final class ReleasedRules implements SickLeaderWatch.Transfers {

  private static final Comparator<MemberStatus.RaftStatus> SUITABILITY =
      Comparator.comparing((MemberStatus.RaftStatus voter) -> voter.health().working())
          .thenComparing(voter -> voter.health().archiveFault().isEmpty())
          .thenComparing(voter -> voter.health().fitToLead())
          .thenComparingLong(MemberStatus.RaftStatus::commitIndex);

  private final SimulatedMember member;
  private final SimulatedCluster cluster;
  private final PeerHealth peers;
  private final SickLeaderWatch disk;
  private final LeaderNetworkWatch network;
  private final LeaderPlacement placement;
  private long archiveDueMillis;

  ReleasedRules(
      SimulatedMember member, SimulatedCluster cluster, PeerHealth peers, Candidacy candidacy) {
    this.member = member;
    this.cluster = cluster;
    this.peers = peers;
    this.disk = new SickLeaderWatch(member, this, peers, ELECTION_MILLIS_MAX);
    this.network = new LeaderNetworkWatch(member, this, peers, candidacy, ELECTION_MILLIS_MAX);
    this.placement = new LeaderPlacement(member.self(), member.zones().preferredLeader());
  }

  void poll() {
    disk.poll();
    network.poll();
    long now = cluster.nowMillis();
    if (!member.raft.isReady() || member.canWriteArchive()) {
      archiveDueMillis = now + 2_000;
    } else if (now >= archiveDueMillis) {
      archiveDueMillis = now + 4_000;
      findWriter();
    }
    if (now % 1_000 == 0) {
      leaveIfDrained();
      leaveIfOutsideZone();
    }
  }

  private void findWriter() {
    List<NodeName> writers =
        cluster.members.stream()
            .filter(voter -> voter.canWriteArchive() && peers.of(voter.self()).working())
            .filter(voter -> member.raft.reaches(voter.raft))
            .map(SimulatedMember::self)
            .toList();
    List<NodeName> healthy = writers.stream().filter(it -> peers.of(it).fitToLead()).toList();
    (healthy.isEmpty() && needsArchive() ? writers : healthy)
        .stream().findFirst().ifPresent(this::transferTo);
  }

  private void leaveIfDrained() {
    if (member.raft.leads() && member.raft.has(Condition.DRAINED)) {
      withStatuses(
          statuses ->
              statuses.stream()
                  .filter(MemberStatus::serves)
                  .max(Comparator.comparing(MemberStatus::raft, SUITABILITY))
                  .ifPresent(successor -> transferTo(successor.name())));
    }
  }

  private void leaveIfOutsideZone() {
    Zones zones = member.zones();
    if (zones.own().equals(zones.preferredLeader())) {
      return;
    }
    if (member.raft.leads()) {
      withStatuses(
          statuses ->
              placement
                  .leads(statuses, cluster.nowMillis())
                  .filter(voter -> cluster.member(voter).canWriteArchive())
                  .ifPresent(this::transferTo));
    } else {
      placement.follows(member.leader());
    }
  }

  private void withStatuses(Consumer<List<MemberStatus>> use) {
    List<CompletableFuture<MemberStatus>> statuses =
        cluster.rafts.stream().map(voter -> member.status(voter.name)).toList();
    var _ =
        CompletableFuture.allOf(statuses.toArray(CompletableFuture[]::new))
            .thenRun(() -> use.accept(statuses.stream().map(CompletableFuture::join).toList()));
  }

  @Override
  public void transferTo(NodeName successor) {
    if (member.raft.leads()) {
      member.transferTo(successor);
    }
  }

  @Override
  public void offerTo(List<NodeName> candidates) {
    boolean anyWrites = cluster.members.stream().anyMatch(SimulatedMember::canWriteArchive);
    candidates.stream()
        .filter(voter -> cluster.member(voter).canWriteArchive() || !(needsArchive() || anyWrites))
        .findFirst()
        .ifPresent(this::transferTo);
  }

  @Override
  public boolean needsArchive() {
    return cluster.situation.archive() == ArchiveMode.SYNC;
  }

  @Override
  public boolean canWriteArchive() {
    return member.health().archiveFault().isEmpty();
  }
}
