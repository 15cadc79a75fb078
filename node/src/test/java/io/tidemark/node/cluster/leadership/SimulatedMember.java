package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.Condition.DOWN;
import static io.tidemark.node.cluster.leadership.Condition.DRAINED;
import static io.tidemark.node.cluster.leadership.Condition.DRAIN_UNREPORTED;
import static io.tidemark.node.cluster.leadership.Condition.IN_PREFERRED_ZONE;
import static io.tidemark.node.cluster.leadership.Condition.LATE_REPORTS;
import static io.tidemark.node.cluster.leadership.Condition.NO_ARCHIVE;
import static io.tidemark.node.cluster.leadership.Condition.NO_REPORTS;
import static io.tidemark.node.cluster.leadership.SimulatedRaft.ELECTION_MILLIS_MAX;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.config.Zones;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One process of a member: the real sensors and policy, connected to a {@link SimulatedRaft}. */
final class SimulatedMember
    implements ProgressWatch.Raft,
        MajorityWatch.Raft,
        LeadershipService.Raft,
        LeadershipService.Cluster {

  private static final long ROLL_CALL_MILLIS_MAX = 5_000;
  private static final long STATUS_MILLIS_MAX = 800;
  private static final long STORE_TEST_MILLIS_MAX = 2_000;

  final SimulatedRaft raft;

  private final SimulatedCluster cluster;
  private final PeerHealth peers = new PeerHealth();
  private final Candidacy candidacy = new Candidacy(ELECTION_MILLIS_MAX);
  private final ProgressWatch progress = new ProgressWatch(this, peers, candidacy);
  private final MajorityWatch majority = new MajorityWatch(this, ELECTION_MILLIS_MAX, () -> {});
  private LeadershipService service;

  /** When each member last responded to a small and to a large call, by its number. */
  private final long[] smallResponseMillis;

  private final long[] largeResponseMillis;

  private MemberHealth previousReport = MemberHealth.UNKNOWN;

  /** The result of the routine test of the archive's store, and when the next one is due. */
  private String archiveFault = "";

  private long storeTestMillis;

  /** A writer that has failed notices only at its next attempt that the store has returned. */
  private long writerRetryMillis = Long.MIN_VALUE;

  SimulatedMember(SimulatedRaft raft, SimulatedCluster cluster) {
    this.raft = raft;
    this.cluster = cluster;
    this.smallResponseMillis = new long[cluster.rafts.size() + 1];
    this.largeResponseMillis = new long[cluster.rafts.size() + 1];
    this.storeTestMillis = cluster.nowMillis();
    Set<NodeName> others = new HashSet<>(cluster.voters.current());
    others.remove(raft.name);
    peers.retain(others);
    service = newService();
  }

  private LeadershipService newService() {
    return new LeadershipService(
        new LeadershipService.Parts(this, this, peers, candidacy, zones(), ELECTION_MILLIS_MAX));
  }

  /** Acts as if all pauses had ended, so that a slow cycle shows without waiting for it. */
  void skipPauses() {
    service = newService();
  }

  void poll() {
    testStore();
    if (!canWriteArchive()) {
      writerRetryMillis = cluster.nowMillis() + 1_000;
    }
    progress.poll();
    if (!raft.has(DRAINED)) {
      service.resumed();
    } else {
      var _ = service.drained();
    }
    service.poll();
    majority.poll();
  }

  private boolean serves() {
    return !raft.has(DRAINED) && progress.stall().isEmpty();
  }

  /** Like the standby check: every 30 s, and a failure counts when it is repeated 3 s later. */
  private void testStore() {
    if (cluster.nowMillis() >= storeTestMillis + (canWriteArchive() ? 0 : 3_000)) {
      archiveFault = canWriteArchive() ? "" : "access denied";
      storeTestMillis = cluster.nowMillis() + (canWriteArchive() ? 30_000 : 3_000);
    }
  }

  private boolean canWriteArchive() {
    return cluster.situation.archive() == ArchiveMode.OFF || !raft.has(NO_ARCHIVE);
  }

  @Override
  public MemberHealth health() {
    return progress.health().withArchiveFault(archiveFault);
  }

  @Override
  public boolean isArchiveSync() {
    return cluster.situation.archive() == ArchiveMode.SYNC;
  }

  @Override
  public boolean isArchiveFailing() {
    return raft.isReady() && cluster.nowMillis() <= writerRetryMillis;
  }

  /** Responds to the roll call of all other members. */
  void report() {
    MemberHealth current = health().withDraining(raft.has(DRAINED) && !raft.has(DRAIN_UNREPORTED));
    boolean late = cluster.nowMillis() / 1_000 % 2 == 0;
    for (SimulatedMember caller : cluster.members) {
      if (caller != this) {
        boolean delayed =
            raft.has(LATE_REPORTS) || raft.isOverloaded() || caller.raft.isOverloaded();
        MemberHealth sent = raft.has(LATE_REPORTS) ? previousReport : current;
        caller.call(raft, sent, delayed && late ? 500 : 1);
      }
    }
    previousReport = current;
  }

  private void call(SimulatedRaft peer, MemberHealth report, long tookMillis) {
    long nowMillis = cluster.nowMillis();
    long timedOutMillis = peer.has(DOWN) ? nowMillis : nowMillis - ROLL_CALL_MILLIS_MAX;
    if (raft.reaches(peer) && !peer.has(NO_REPORTS)) {
      smallResponseMillis[peer.number] = nowMillis;
      peers.responded(peer.name, report, tookMillis);
    } else if (peer.has(NO_REPORTS) || smallResponseMillis[peer.number] < timedOutMillis) {
      peers.failed(peer.name);
    }
    if (raft.reaches(peer) && raft.largePacketsReach(peer)) {
      largeResponseMillis[peer.number] = nowMillis;
      peers.respondedToLarge(peer.name);
    } else if (largeResponseMillis[peer.number] < timedOutMillis) {
      peers.largeFailed(peer.name);
    }
  }

  /** Returns whether requests other than the roll call get a response. */
  private boolean canCall(SimulatedRaft peer) {
    return raft.reaches(peer) && raft.largePacketsReach(peer) && peer.largePacketsReach(raft);
  }

  /** Version 1.2 asks whether a voter is drained only for a drain or the zone. */
  @Override
  public CompletableFuture<MemberStatus> status(NodeName voter) {
    SimulatedMember peer = cluster.member(voter);
    boolean responds = canCall(peer.raft);
    return cluster.after(responds ? 0 : STATUS_MILLIS_MAX, () -> peer.ownStatus(responds));
  }

  private MemberStatus ownStatus(boolean responds) {
    Vitals vitals =
        new Vitals(raft.has(DRAINED), 0, 0, -1, 0, null, null, null, zones(), false, null);
    return new MemberStatus(
        raft.name,
        MemberStatus.Role.VOTER,
        responds ? MemberStatus.State.UP : MemberStatus.State.DOWN,
        "",
        responds
            ? new MemberStatus.ProcessStatus("", "", 0, vitals)
            : MemberStatus.ProcessStatus.UNKNOWN,
        responds
            ? new MemberStatus.RaftStatus(
                "", leader(), raft.term, raft.committed, raft.applied, previousReport)
            : MemberStatus.RaftStatus.UNKNOWN,
        responds && serves(),
        "",
        false);
  }

  private Zones zones() {
    return cluster.situation.has(IN_PREFERRED_ZONE)
        ? new Zones(raft.has(IN_PREFERRED_ZONE) ? "preferred" : "other", "preferred")
        : Zones.NONE;
  }

  /** A follower's test runs a little later than the leader's own. */
  @Override
  public CompletableFuture<Boolean> canWriteArchive(NodeName voter) {
    SimulatedMember peer = cluster.member(voter);
    if (cluster.situation.archive() == ArchiveMode.OFF) {
      return CompletableFuture.completedFuture(true);
    }
    if (peer != this && !canCall(peer.raft)) {
      return cluster.after(STORE_TEST_MILLIS_MAX, () -> false);
    }
    return cluster.after(peer == this ? 0 : 200, peer::respondToStoreTest);
  }

  private boolean respondToStoreTest() {
    if (!canWriteArchive()) {
      storeTestMillis = Math.min(storeTestMillis, cluster.nowMillis());
    }
    return canWriteArchive();
  }

  @Override
  public void announce(long term, Reason reason) {}

  @Override
  public void transferTo(NodeName successor, long timeoutMillis) {
    SimulatedRaft target = cluster.member(successor).raft;
    cluster.moved(raft, target);
    raft.transferTo(target, timeoutMillis);
  }

  @Override
  public void resign(long term) {
    cluster.moved(raft, null);
    raft.resign();
  }

  @Override
  public void stepDown() {
    raft.stepDown();
  }

  @Override
  public NodeName self() {
    return raft.name;
  }

  @Override
  public @Nullable NodeName leader() {
    return raft.leader == null ? null : raft.leader.name;
  }

  @Override
  public long leadingTerm() {
    return raft.leads() ? raft.term : -1;
  }

  @Override
  public long leaderForMillis() {
    return raft.leads() ? cluster.nowMillis() - raft.electedMillis : 0;
  }

  @Override
  public OptionalLong tryLastIndex() {
    return OptionalLong.of(raft.last);
  }

  @Override
  public long flushIndex() {
    return raft.flushed;
  }

  @Override
  public long commitIndex() {
    return raft.committed;
  }

  @Override
  public long appliedIndex() {
    return raft.applied;
  }

  @Override
  public SortedMap<NodeName, Long> silentMillis() {
    SortedMap<NodeName, Long> silent = new TreeMap<>();
    for (SimulatedRaft follower : cluster.rafts) {
      if (follower != raft) {
        silent.put(follower.name, cluster.nowMillis() - raft.respondedMillis[follower.number]);
      }
    }
    return silent;
  }

  @Override
  public Map<NodeName, Long> matchIndexes(long silenceMillisMax) {
    Map<NodeName, Long> stored = new TreeMap<>();
    for (SimulatedRaft follower : cluster.rafts) {
      long silentMillis = cluster.nowMillis() - raft.respondedMillis[follower.number];
      if (follower != raft && silentMillis <= silenceMillisMax) {
        stored.put(follower.name, raft.matchIndex[follower.number]);
      }
    }
    return stored;
  }

  @Override
  public boolean isMajority(Set<NodeName> members) {
    return cluster.voters.isMajority(members);
  }

  @Override
  public Voters voters() {
    return cluster.voters;
  }

  @Override
  public boolean needsSnapshot(NodeName follower) {
    return false;
  }

  @Override
  public int unansweredBytes(NodeName follower) {
    return 0;
  }

  @Override
  public long snapshotProgress() {
    return -1;
  }

  @Override
  public void allowCandidacy(boolean allowed) {
    raft.candidacyAllowed = allowed;
  }
}
