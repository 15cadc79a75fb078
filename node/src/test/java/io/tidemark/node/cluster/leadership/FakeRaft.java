package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Member n1, which leads three voters unless a test changes that. */
final class FakeRaft
    implements ProgressWatch.Raft, LeaderNetworkWatch.Raft, SickLeaderWatch.Transfers {

  static final NodeName N1 = new NodeName("n1");
  static final NodeName N2 = new NodeName("n2");
  static final NodeName N3 = new NodeName("n3");

  final Map<NodeName, Long> followers = new TreeMap<>(Map.of(N2, 0L, N3, 0L));
  final List<String> actions = new ArrayList<>();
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
  boolean needsArchive;
  boolean canWriteArchive = true;
  int unansweredBytes;
  long snapshotProgress = -1;
  boolean candidacyAllowed = true;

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
  public boolean isMajority(Set<NodeName> members) {
    return members.size() > voters / 2;
  }

  @Override
  public void resign(long term) {
    actions.add("resign " + term);
  }

  @Override
  public void transferTo(NodeName successor) {
    actions.add("transfer " + successor);
  }

  @Override
  public void offerTo(List<NodeName> candidates) {
    actions.add("offer " + candidates);
  }

  @Override
  public boolean hasJointConfiguration() {
    return joint;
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
  public boolean needsArchive() {
    return needsArchive;
  }

  @Override
  public boolean canWriteArchive() {
    return canWriteArchive;
  }
}
