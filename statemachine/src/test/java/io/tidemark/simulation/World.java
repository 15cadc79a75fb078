package io.tidemark.simulation;

import io.tidemark.core.value.NodeName;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** All components of a run. Used by one thread. */
final class World {

  /** The start time of every run. */
  static final long START_MILLIS = 1_800_000_000_000L;

  final Scenario scenario;
  final Chance chance;
  final Scheduler scheduler;
  final Trace trace;
  final Coverage coverage = new Coverage();
  final Ledger ledger;
  final Network network;
  final List<Member> members = new ArrayList<>();
  final List<Member> issuers = new ArrayList<>();

  /** The members, then the issuers. */
  final List<Member> machines = new ArrayList<>();

  final RaftGroup raft;

  /** The documents that a restore has lost. */
  final List<LostCluster.Issued> books = new ArrayList<>();

  World(Scenario scenario, Chance chance, @Nullable PrintStream out) {
    this.scenario = scenario;
    this.chance = chance;
    this.scheduler = new Scheduler(START_MILLIS);
    this.trace = new Trace(scheduler, out);
    this.ledger = new Ledger(scenario, coverage, scheduler);
    this.network = new Network(this);
    this.raft = new RaftGroup(this);
    Snapshot genesis = Snapshot.genesis(scenario);
    if (scenario.restored()) {
      LostCluster old = new LostCluster(genesis, chance);
      genesis = Snapshot.restored(old.restored(scenario.mutant()));
      books.addAll(old.lost());
      ledger.restoredFrom(old, genesis.rows());
    }
    for (int i = 1; i <= scenario.members(); i++) {
      members.add(new Member(this, new NodeName("n" + i), genesis));
    }
    for (int i = 1; i <= scenario.issuers(); i++) {
      issuers.add(new Member(this, new NodeName("i" + i), genesis));
    }
    machines.addAll(members);
    machines.addAll(issuers);
  }

  Set<NodeName> voters() {
    Set<NodeName> names = new TreeSet<>();
    members.forEach(member -> names.add(member.name()));
    return names;
  }

  /** The members that are running and not paused. */
  List<Member> running() {
    List<Member> running = new ArrayList<>(members.size());
    for (Member member : members) {
      if (member.isRunning()) {
        running.add(member);
      }
    }
    return running;
  }
}
