package io.tidemark.node.issue.simulation;

import io.tidemark.core.ReplicatedState;
import io.tidemark.core.command.Entry;
import io.tidemark.core.command.Reply;
import io.tidemark.core.state.Store;
import io.tidemark.core.value.LogPosition;
import io.tidemark.core.value.Membership;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.FakeLog;
import io.tidemark.node.log.Submission.Committed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Stands in for Raft: one log, which accepts entries while a majority is reachable, and which each
 * member applies to the real replicated state at its own pace.
 */
final class SimulatedCluster {

  final List<Member> members = new ArrayList<>();
  final Ledger ledger;

  /** The state after all committed entries. */
  final Store store;

  /** How many messages in a hundred are lost, delayed or refused. */
  int unreliablePercent;

  long electionEndMillis;

  private final World world;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Committed> results = new ArrayList<>();

  SimulatedCluster(World world, int size) {
    this.world = world;
    this.ledger = new Ledger(world);
    Set<NodeName> names = new TreeSet<>();
    IntStream.rangeClosed(1, size).forEach(i -> names.add(new NodeName("n" + i)));
    this.store = formed(names);
    names.forEach(name -> members.add(new Member(world, name, formed(names))));
  }

  private static Store formed(Set<NodeName> voters) {
    Store store = FakeLog.newState();
    Membership membership = Membership.of(voters, Set.of(), Map.of());
    store.writeOnly(tables -> ReplicatedState.changeMembers(tables, position(0), membership));
    return store;
  }

  boolean hasLeader() {
    return world.nowMillis() >= electionEndMillis
        && members.stream().filter(Member::isReachable).count() > members.size() / 2;
  }

  boolean isConnected(Member member) {
    return member.isReachable() && hasLeader();
  }

  int commitIndex() {
    return entries.size();
  }

  Committed commit(Entry entry) {
    entries.add(entry);
    int index = commitIndex();
    Committed committed = new Committed(position(index), apply(store, index));
    results.add(committed);
    ledger.committed(index, entry, committed.replies());
    for (Member member : members) {
      member.node.process.after(world.chance.between(0, 20), () -> replicate(member, index));
    }
    return committed;
  }

  /** Returns the result of one of the latest entries, as a confused retry cache might. */
  Committed recentResult() {
    return results.get(Math.max(0, results.size() - world.chance.between(1, 5)));
  }

  /** Brings a member up to an index, unless a fault prevents it. */
  void replicate(Member member, int index) {
    if (isConnected(member) && world.nowMillis() >= member.laggingUntilMillis) {
      catchUp(member, index);
    }
  }

  /** Applies entries up to an index. A member that is far behind may skip them with a snapshot. */
  void catchUp(Member member, int index) {
    boolean snapshot = index - member.applied > 20 && world.chance.percent(30);
    while (member.applied < index) {
      List<Reply> replies = apply(member.store, ++member.applied);
      if (!snapshot) {
        member.node.applied(entries.get(member.applied - 1), replies);
      }
    }
    if (snapshot) {
      world.happened(Happening.SNAPSHOT_INSTALLED, member);
      member.node.stateReplaced();
    }
  }

  private List<Reply> apply(Store to, int index) {
    Entry entry = entries.get(index - 1);
    return to.write(tables -> ReplicatedState.apply(tables, position(index), entry));
  }

  static LogPosition position(int index) {
    return new LogPosition(1, index);
  }
}
