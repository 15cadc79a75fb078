package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.Condition.DOWN;
import static io.tidemark.node.cluster.leadership.Condition.DRAINED;
import static io.tidemark.node.cluster.leadership.Condition.IN_PREFERRED_ZONE;
import static io.tidemark.node.cluster.leadership.ProgressWatch.POLL_MILLIS;

import io.tidemark.core.archive.ArchiveMode;
import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Three or five members in virtual time, in one thread. A situation always runs the same way. */
final class SimulatedCluster {

  /** Long enough for the links to be known. */
  private static final long WARM_UP_MILLIS = 3_000;

  /** These are settings, which a member has from its start. */
  private static final Set<Condition> SETTINGS = Set.of(IN_PREFERRED_ZONE);

  /**
   * A transfer or resignation that a leader has started.
   *
   * @param successor null for a resignation
   */
  record Move(long millis, long term, SimulatedRaft leader, @Nullable SimulatedRaft successor) {
    @Override
    public String toString() {
      return "%d: %s %s"
          .formatted(millis, leader.name, successor == null ? "resigns" : "to " + successor.name);
    }
  }

  record Election(long millis, NodeName winner) {
    @Override
    public String toString() {
      return "%d: %s".formatted(millis, winner);
    }
  }

  private record Response(long dueMillis, Runnable delivery) {}

  final Situation situation;
  final List<SimulatedRaft> rafts = new ArrayList<>();
  final List<SimulatedMember> members = new ArrayList<>();
  final Voters voters;
  final List<Move> moves = new ArrayList<>();
  final List<Election> elections = new ArrayList<>();

  private final Set<Long> changes;
  private final List<Response> responses = new ArrayList<>();
  private final long[] reportPhases;
  private long nowMillis = -WARM_UP_MILLIS;
  private SimulatedRaft leader;
  private long term = 1;
  private long servedMillis;

  SimulatedCluster(Situation situation) {
    this.situation = situation;
    this.changes = Set.copyOf(situation.changes());
    SplittableRandom random = new SplittableRandom(situation.seed());
    for (int number = 1; number <= situation.voters(); number++) {
      rafts.add(new SimulatedRaft(number, situation.voters(), rafts, random));
    }
    voters =
        new Voters(rafts.stream().map(raft -> raft.name).collect(Collectors.toSet()), Set.of());
    reportPhases = random.longs(situation.voters(), 0, 10).map(it -> it * POLL_MILLIS).toArray();
    for (SimulatedRaft raft : rafts) {
      raft.setTime(nowMillis);
      setConditions(raft);
      members.add(new SimulatedMember(raft, this));
    }
    leader = rafts.getFirst();
    leader.becomeLeader();
  }

  long nowMillis() {
    return nowMillis;
  }

  /** Returns the winner of the last election, who may have lost its leadership since. */
  SimulatedRaft leader() {
    return leader;
  }

  /** Returns how long ago a client last got a response that needs a commit. */
  long outageMillis() {
    return nowMillis - servedMillis;
  }

  SimulatedMember member(NodeName name) {
    return members.get(Integer.parseInt(name.value().substring(1)) - 1);
  }

  void moved(SimulatedRaft from, @Nullable SimulatedRaft successor) {
    boolean repeatsResignation =
        successor == null
            && moves.stream().anyMatch(move -> move.leader() == from && move.term() == from.term);
    // A former leader whose disk hangs never learns that it was replaced.
    if (from.term == term && !repeatsResignation) {
      moves.add(new Move(nowMillis, from.term, from, successor));
    }
  }

  /** Computes a response after a delay, and at the earliest before the next poll. */
  <T> CompletableFuture<T> after(long millis, Supplier<T> response) {
    CompletableFuture<T> future = new CompletableFuture<>();
    responses.add(new Response(nowMillis + millis, () -> future.complete(response.get())));
    return future;
  }

  SimulatedCluster runUntil(long millis) {
    while (nowMillis < millis) {
      nowMillis += POLL_MILLIS;
      step();
    }
    return this;
  }

  private void step() {
    for (SimulatedRaft raft : rafts) {
      raft.setTime(nowMillis);
    }
    if (changes.contains(nowMillis)) {
      changeConditions();
    }
    runRaft();
    deliverResponses();
    for (SimulatedMember member : members) {
      if (Math.floorMod(nowMillis, 1_000) == reportPhases[member.raft.number - 1]) {
        member.report();
      }
      if (!member.raft.has(DOWN)) {
        member.poll();
      }
    }
  }

  private void changeConditions() {
    for (SimulatedRaft raft : rafts) {
      boolean wasDown = raft.has(DOWN);
      setConditions(raft);
      if (raft.has(DOWN) != wasDown) {
        raft.crash();
        members.set(raft.number - 1, new SimulatedMember(raft, this));
      }
    }
  }

  private void setConditions(SimulatedRaft raft) {
    raft.conditions.clear();
    for (Situation.Fault fault : situation.faults()) {
      boolean isSetting = SETTINGS.contains(fault.condition());
      if (isSetting
          ? fault.members().contains(raft.number)
          : fault.affects(raft.number, nowMillis)) {
        raft.conditions.add(fault.condition());
      }
    }
  }

  private void runRaft() {
    long appliedBefore = leader.applied;
    boolean clientWrites = nowMillis % (situation.idle() ? 5_000 : 200) == 0;
    for (SimulatedRaft raft : rafts) {
      if (clientWrites) {
        raft.append();
      }
      raft.replicate();
    }
    rafts.forEach(SimulatedRaft::flush);
    rafts.forEach(SimulatedRaft::commit);
    rafts.forEach(SimulatedRaft::apply);
    if (leader.isReady() && leader.applied > appliedBefore && repliesReachAClient()) {
      servedMillis = nowMillis;
    }
    for (SimulatedRaft raft : rafts) {
      if (!raft.has(DOWN)) {
        raft.elect();
      }
      if (raft.leads() && raft.term > term) {
        leader = raft;
        term = raft.term;
        elections.add(new Election(nowMillis, raft.name));
      }
    }
  }

  private boolean repliesReachAClient() {
    if (situation.archive() == ArchiveMode.SYNC && leader.has(Condition.NO_ARCHIVE)) {
      return false;
    }
    for (SimulatedRaft node : rafts) {
      boolean forwards = node == leader || (node.reaches(leader) && node.largePacketsReach(leader));
      if (forwards && !node.has(DRAINED)) {
        return true;
      }
    }
    return false;
  }

  private void deliverResponses() {
    if (!responses.isEmpty()) {
      List<Response> due = responses.stream().filter(it -> it.dueMillis() < nowMillis).toList();
      responses.removeAll(due);
      due.forEach(response -> response.delivery().run());
    }
  }

  @Override
  public String toString() {
    return "%s%n  moves: %s%n  elections: %s".formatted(situation, first(moves), first(elections));
  }

  private static String first(List<?> events) {
    return events.size() <= 8 ? events.toString() : events.subList(0, 8) + " of " + events.size();
  }
}
