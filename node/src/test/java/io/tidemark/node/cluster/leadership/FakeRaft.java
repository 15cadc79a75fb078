package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.config.Zones;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** Member n1, which leads three voters unless a test changes that. */
final class FakeRaft
    implements ProgressWatch.Raft, LeadershipService.Raft, LeadershipService.Cluster {

  static final NodeName N1 = new NodeName("n1");
  static final NodeName N2 = new NodeName("n2");
  static final NodeName N3 = new NodeName("n3");

  final Map<NodeName, Long> followers = new TreeMap<>(Map.of(N2, 0L, N3, 0L));
  final List<String> actions = new ArrayList<>();
  final List<Reason> announced = new ArrayList<>();
  NodeName leader = N1;
  int voters = 3;
  long term = 1;
  long last;
  long flushed;
  long committed;
  long applied;
  boolean locked;
  boolean joint;
  boolean needsSnapshot;
  boolean syncArchive;
  boolean archiveFailing;
  boolean probesHang;
  Predicate<NodeName> writesArchive = _ -> true;
  Function<NodeName, MemberStatus> statuses = voter -> status(voter, Zones.NONE, committed, false);
  int unansweredBytes;
  long snapshotProgress = -1;
  boolean candidacyAllowed = true;

  LeadershipService service(
      PeerHealth peers, Candidacy candidacy, Zones zones, long electionMillisMax) {
    return new LeadershipService(
        new LeadershipService.Parts(this, this, peers, candidacy, zones, electionMillisMax));
  }

  /** Returns the status of a voter that follows n1. */
  static MemberStatus status(NodeName voter, Zones zones, long appliedIndex, boolean drained) {
    Vitals vitals = new Vitals(drained, 0, 0, -1, 0, null, null, null, zones, false, null);
    return new MemberStatus(
        voter,
        MemberStatus.Role.VOTER,
        MemberStatus.State.UP,
        "",
        new MemberStatus.ProcessStatus("", "", 0, vitals),
        new MemberStatus.RaftStatus("", N1, 1, appliedIndex, appliedIndex, MemberHealth.UNKNOWN),
        !drained,
        "",
        false);
  }

  /** Adds an entry, which the followers store at once. */
  void append() {
    last++;
    followers.replaceAll((_, _) -> last);
  }

  void commit() {
    flushed = last;
    committed = last;
  }

  void commitAndApply() {
    commit();
    applied = last;
  }

  @Override
  public NodeName self() {
    return N1;
  }

  @Override
  public NodeName leader() {
    return leader;
  }

  @Override
  public OptionalLong tryLastIndex() {
    return locked ? OptionalLong.empty() : OptionalLong.of(last);
  }

  @Override
  public long flushIndex() {
    return flushed;
  }

  @Override
  public long commitIndex() {
    return committed;
  }

  @Override
  public long appliedIndex() {
    return applied;
  }

  @Override
  public void allowCandidacy(boolean allowed) {
    candidacyAllowed = allowed;
  }

  @Override
  public long leadingTerm() {
    return N1.equals(leader) ? term : -1;
  }

  @Override
  public Map<NodeName, Long> matchIndexes(long silenceMillisMax) {
    return followers;
  }

  @Override
  public Voters voters() {
    Set<NodeName> names = new HashSet<>();
    for (int number = 1; number <= voters; number++) {
      names.add(new NodeName("n" + number));
    }
    return new Voters(names, joint ? names : Set.of());
  }

  @Override
  public void resign(long term) {
    actions.add("resign " + term);
  }

  @Override
  public void announce(long term, Reason reason) {
    announced.add(reason);
  }

  @Override
  public void transferTo(NodeName successor, long timeoutMillis) {
    actions.add("transfer " + successor);
  }

  @Override
  public boolean needsSnapshot(NodeName follower) {
    return needsSnapshot;
  }

  @Override
  public int unansweredBytes(NodeName follower) {
    return unansweredBytes;
  }

  @Override
  public long snapshotProgress() {
    return snapshotProgress;
  }

  @Override
  public MemberHealth health() {
    return HealthReports.of(applied, true, "", "", 0, Map.of())
        .withArchiveFault(archiveFailing ? "access denied" : "");
  }

  @Override
  public boolean isArchiveSync() {
    return syncArchive;
  }

  @Override
  public boolean isArchiveFailing() {
    return archiveFailing;
  }

  @Override
  public CompletableFuture<Boolean> canWriteArchive(NodeName voter) {
    return CompletableFuture.completedFuture(writesArchive.test(voter));
  }

  @Override
  public CompletableFuture<MemberStatus> status(NodeName voter) {
    return probesHang
        ? new CompletableFuture<>()
        : CompletableFuture.completedFuture(statuses.apply(voter));
  }
}
