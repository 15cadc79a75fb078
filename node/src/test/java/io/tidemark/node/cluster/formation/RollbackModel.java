package io.tidemark.node.cluster.formation;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.Sighting;
import io.tidemark.node.config.identity.Identity;
import io.tidemark.replica.ratis.CommittedEntries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Voters in virtual time. {@link Sightings} and {@link CommittedEntries} decide who runs; Raft is
 * reduced to its election rule, and to matching logs by their terms.
 */
final class RollbackModel {

  /** The grant tells entries apart that Raft takes for the same. */
  record Entry(long term, long grant) {}

  record Disk(List<Entry> log, long term, Sightings.Saved saved) {}

  /** Why a node exited by itself. */
  enum Exit {
    OLDER_COPY,
    LEADER_LACKS_ENTRIES,
    TWO_HISTORIES
  }

  static final class Machine {
    final String name;
    Disk disk = new Disk(List.of(), 0, Sightings.Saved.NOTHING);
    @Nullable Sighting record;
    @Nullable Sightings process;
    @Nullable Exit exit;
    boolean runsRaft;
    boolean cutOff;
    final Set<Machine> unreachable = new HashSet<>();

    Machine(String name) {
      this.name = name;
    }

    Sightings sightings() {
      return Objects.requireNonNull(process);
    }
  }

  final List<Machine> machines;
  private final Set<String> names;
  private @Nullable Machine leader;
  private long counter;

  RollbackModel(int voters) {
    machines = IntStream.rangeClosed(1, voters).mapToObj(i -> new Machine("n" + i)).toList();
    names = machines.stream().map(machine -> machine.name).collect(Collectors.toSet());
  }

  void start(Machine machine) {
    Sightings process = new Sightings(machine.disk.saved());
    machine.process = process;
    Identity identity =
        Identity.prepared("cluster", new NodeName(machine.name), new TreeMap<>(), null).formed();
    Sighting record = machine.record;
    if (process.begin(identity, ++counter, machine.disk.log().size() - 1).isPresent()
        || (record != null && process.check(new Sightings.Evidence("it", record)).isPresent())) {
      exit(machine, Exit.OLDER_COPY);
    }
  }

  void stop(Machine machine) {
    machine.process = null;
    machine.runsRaft = false;
    if (machine.equals(leader)) {
      leader = null;
    }
  }

  /** Lets time pass without requests: starting nodes probe, and running ones call each other. */
  void meet() {
    for (int round = 0; round < 2; round++) {
      for (Machine machine : machines) {
        if (machine.runsRaft) {
          callRoll(machine);
        } else if (machine.process != null) {
          checkStart(machine);
        }
      }
    }
  }

  private void checkStart(Machine self) {
    boolean sendsAll = self.sightings().dispute().isPresent();
    List<Machine> responders =
        peersOf(self).stream().filter(peer -> probe(self, peer, sendsAll)).toList();
    for (Machine peer : responders) {
      Sighting seen = peer.sightings().others().get(self.name);
      if (seen != null && self.sightings().judge(peer.name, seen).isPresent()) {
        exit(self, Exit.OLDER_COPY);
        return;
      }
      self.sightings().compare(peer.name, peer.sightings().others(), names);
    }
    if (self.sightings().dispute().isPresent()) {
      self.disk = new Disk(self.disk.log(), self.disk.term(), self.sightings().saved());
    } else if (isMajority(responders.size() + 1)) {
      self.sightings().run();
      self.runsRaft = true;
      save(self);
    }
  }

  /** The large probe arrives first, which is the worse order. */
  void callRoll(Machine self) {
    for (Machine peer : peersOf(self)) {
      if (probe(self, peer, true) && peer.runsRaft) {
        self.sightings().record(peer.name, peer.sightings().advance(-1, -1));
      }
    }
    save(self);
  }

  /** Returns whether the peer responds. */
  private boolean probe(Machine self, Machine peer, boolean sendsAll) {
    if (!peer.runsRaft) {
      return true;
    }
    Sighting seen = self.sightings().others().get(peer.name);
    if (seen != null && peer.sightings().judge(self.name, seen).isPresent()) {
      exit(peer, Exit.OLDER_COPY);
      return false;
    }
    if (sendsAll) {
      peer.sightings().compare(self.name, self.sightings().others(), names);
    }
    if (peer.sightings().dispute().isPresent()) {
      exit(peer, Exit.TWO_HISTORIES);
      start(peer);
      return false;
    }
    return true;
  }

  /**
   * Tries to commit some entries, and returns the leader's log if that succeeds. Single links fail
   * only for probes.
   */
  @Nullable List<Entry> serve(int entries) {
    List<Machine> voters = machines.stream().filter(each -> each.runsRaft && !each.cutOff).toList();
    if (!isMajority(voters.size())) {
      leader = null;
      return null;
    }
    Machine head = elect(voters);
    long term = head.disk.term();
    List<Entry> log = new ArrayList<>(head.disk.log());
    for (int i = 0; i < entries; i++) {
      log.add(new Entry(term, ++counter));
    }
    List<Machine> stored = voters.stream().filter(voter -> append(voter, log, term)).toList();
    if (!isMajority(stored.size())) {
      return null;
    }
    stored.forEach(voter -> voter.sightings().advance(-1, log.size() - 1));
    meet();
    return log;
  }

  private Machine elect(List<Machine> voters) {
    long term = voters.stream().mapToLong(voter -> voter.disk.term()).max().orElseThrow();
    if (leader == null || !voters.contains(leader) || leader.disk.term() < term) {
      leader =
          voters.stream()
              .max(
                  Comparator.comparingLong(RollbackModel::lastTerm)
                      .thenComparingInt(voter -> voter.disk.log().size()))
              .orElseThrow();
      leader.disk = new Disk(leader.disk.log(), term + 1, leader.disk.saved());
    }
    return leader;
  }

  private static long lastTerm(Machine machine) {
    return machine.disk.log().isEmpty() ? 0 : machine.disk.log().getLast().term();
  }

  private boolean append(Machine voter, List<Entry> ofLeader, long term) {
    List<Entry> own = voter.disk.log();
    int same = 0;
    while (same < Math.min(own.size(), ofLeader.size())
        && own.get(same).term() == ofLeader.get(same).term()) {
      same++;
    }
    if (same < Math.min(own.size(), ofLeader.size())
        && CommittedEntries.conflicts(
            TermIndex.valueOf(ofLeader.get(same).term(), same),
            voter.sightings().heldIndex(),
            index -> TermIndex.valueOf(own.get((int) index).term(), index))) {
      exit(voter, Exit.LEADER_LACKS_ENTRIES);
      start(voter); // As its service manager does. A node that stays down has no evidence to give.
      return false;
    }
    List<Entry> log = new ArrayList<>(own.subList(0, same));
    log.addAll(ofLeader.subList(same, ofLeader.size()));
    voter.disk = new Disk(log, term, voter.disk.saved());
    return true;
  }

  private void exit(Machine machine, Exit why) {
    machine.disk = new Disk(machine.disk.log(), machine.disk.term(), machine.sightings().saved());
    machine.exit = why;
    stop(machine);
  }

  private static void save(Machine machine) {
    machine.disk = new Disk(machine.disk.log(), machine.disk.term(), machine.sightings().saved());
    machine.record = machine.disk.saved().own();
  }

  private List<Machine> peersOf(Machine self) {
    return machines.stream()
        .filter(peer -> !peer.equals(self) && peer.process != null && !peer.cutOff && !self.cutOff)
        .filter(peer -> !self.unreachable.contains(peer) && !peer.unreachable.contains(self))
        .toList();
  }

  boolean isMajority(long count) {
    return 2 * count > machines.size();
  }
}
