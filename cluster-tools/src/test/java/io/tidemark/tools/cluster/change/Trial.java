package io.tidemark.tools.cluster.change;

import static io.tidemark.tools.cluster.change.LocalCluster.PATIENCE;

import io.tidemark.tools.cluster.change.Situation.Fate;
import io.tidemark.tools.cluster.change.Situation.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Runs one {@link Situation} on a new cluster, and requires:
 *
 * <ol>
 *   <li>Whenever a majority of the latest configuration runs, the cluster commits in time, and
 *       every running member gets the log.
 *   <li>Repeating the operator's command finishes the change, and a removed node stops.
 *   <li>Nothing that was acknowledged is lost, and no ID is issued twice.
 * </ol>
 */
final class Trial {

  private final Situation situation;
  private final Duration recoveryMax;
  private final LocalCluster cluster;
  private final Clients clients;
  private final Operator operator;
  private List<Machine> lost = List.of();
  private volatile boolean interrupted;

  private Trial(Situation situation, Duration recoveryMax, LocalCluster cluster, Clients clients) {
    this.recoveryMax = recoveryMax;
    this.situation = situation;
    this.cluster = cluster;
    this.clients = clients;
    awaitService(cluster.founders(), PATIENCE);
    cluster.finishSetup();
    this.operator = new Operator(cluster, situation.change());
  }

  static void run(Situation situation, Duration recoveryMax, Path directory) throws IOException {
    try (LocalCluster cluster = new LocalCluster(directory, situation.setup())) {
      try {
        cluster.form(situation.voters());
        try (Clients clients = new Clients(cluster)) {
          new Trial(situation, recoveryMax, cluster, clients).run();
        }
      } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
        throw new AssertionError(
            "%s: %s%n%s".formatted(situation.name(), e.getMessage(), cluster.describe()), e);
      }
    }
  }

  private void run() throws InterruptedException {
    Machine victim = situation.step() == Step.BEFORE ? crash(cluster.awaitLeader()) : crashAtStep();
    if (situation.fate() == Fate.RESTARTS_LAST) {
      cluster.founders().stream().filter(each -> !each.equals(victim)).forEach(this::restart);
      cluster.await("a commit without " + victim, recoveryMax, this::makesProgress);
    }
    cluster.await(
        "a commit, or no leader for lack of a majority",
        recoveryMax,
        () -> cluster.hasMajority() ? makesProgress() : cluster.leader().isEmpty());
    // An election may have undone the entry that gives the newcomer its role.
    boolean staysAway =
        situation.fate() == Fate.STAYS_AWAY && cluster.hasMajority() && hasIntendedRole(victim);
    if (staysAway) {
      finishChange();
      if (operator.voters.contains(victim)) {
        loseAllButAMajority(victim);
      }
      restart(victim);
    } else {
      restart(victim);
      cluster.await("a commit that reaches every member", recoveryMax, this::makesProgress);
      finishChange();
    }
    verifyResult();
  }

  private void restart(Machine victim) {
    cluster.note("restarting " + victim);
    victim.start();
  }

  private void verifyResult() {
    List<Machine> members =
        Stream.concat(operator.voters.stream(), operator.listeners.stream())
            .filter(member -> !lost.contains(member))
            .toList();
    awaitService(members, recoveryMax);
    cluster.await(
        "the intended configuration",
        recoveryMax,
        () -> members.stream().allMatch(this::hasIntendedConfiguration));
    clients.verify(members.getLast());
    cluster.await("only members run", PATIENCE, () -> members.containsAll(cluster.running()));
  }

  private boolean hasIntendedConfiguration(Machine member) {
    RaftConfiguration actual = member.raft().orElseThrow().getRaftConf();
    return actual.getPreviousPeers().isEmpty()
        && names(operator.voters).equals(LocalCluster.names(actual.getCurrentPeers()))
        && names(operator.listeners)
            .equals(LocalCluster.names(actual.getCurrentPeers(RaftPeerRole.LISTENER)));
  }

  /** Runs the command up to the step, and there crashes the victim and interrupts the command. */
  private Machine crashAtStep() throws InterruptedException {
    RaftServer.Division raft =
        cluster.find("a leader", () -> cluster.leader().flatMap(Machine::raft));
    Thread command = Thread.ofVirtual().unstarted(this::runUntilInterrupted);
    try (StopPoint point =
        new StopPoint(
            raft.getGroup().getGroupId(),
            situation.step(),
            situation.change().parts().indexOf(situation.part()),
            raft.getRaftConf().getLogEntryIndex(),
            (leader, follower) -> chosen(leader).name().equals(follower))) {
      command.start();
      cluster.await("the step", PATIENCE, () -> point.isReached(runningMembers(), operator.leaver));
      return crash(
          cluster.running().stream()
              .filter(each -> each.name().equals(point.leader()))
              .findFirst()
              .orElseThrow());
    } finally {
      interrupted = true;
      command.interrupt();
      command.join();
    }
  }

  /** An election on a busy machine can fail the command before it gets to the step. */
  private void runUntilInterrupted() {
    boolean done = false;
    while (!done && !interrupted) {
      done = operator.run();
    }
  }

  private Machine crash(Machine leader) {
    Machine victim =
        switch (situation.victim()) {
          case LEADER -> leader;
          case NEWCOMER -> operator.newcomer;
          case LEAVER -> operator.leaver;
          case BYSTANDER -> bystander(leader.name());
        };
    cluster.note("crashing %s while %s leads".formatted(victim, leader));
    if (situation.fate() == Fate.RESTARTS_LAST) {
      announceCommit(leader.raft().orElseThrow());
      LocalCluster.crash(cluster.running());
    } else {
      victim.crash();
    }
    return victim;
  }

  /** Does what a heartbeat would, which the leader's blocked threads can't send. */
  private void announceCommit(RaftServer.Division leader) {
    long term = leader.getInfo().getCurrentTerm();
    long committed = leader.getRaftLog().getLastCommittedIndex();
    for (Machine machine : cluster.running()) {
      machine
          .raft()
          .ifPresent(raft -> {
            long known = Math.min(committed, raft.getRaftLog().getFlushIndex());
            raft.getRaftLog().updateCommitIndex(known, term, /* isLeader= */ false);
            cluster.await(
                machine + " has applied " + known,
                PATIENCE,
                () -> !machine.isUp() || raft.getInfo().getLastAppliedIndex() >= known);
          });
    }
  }

  /** Returns the follower that a step singles out. */
  private Machine chosen(String leader) {
    if (situation.step() == Step.JOINT_AT_LEAVER || situation.voters() == 2) {
      return operator.leaver;
    }
    return situation.hasNewcomer() ? operator.newcomer : bystander(leader);
  }

  private Machine bystander(String leader) {
    return Stream.concat(operator.listeners.stream(), operator.voters.stream())
        .filter(each -> !each.equals(operator.newcomer) && !each.name().equals(leader))
        .findFirst()
        .orElseThrow();
  }

  /** Loses founders, the leader first, so that the victim must get along with the newcomer. */
  private void loseAllButAMajority(Machine victim) {
    Machine leader = cluster.leader().orElse(victim);
    lost =
        operator.voters.stream()
            .filter(each -> !each.equals(victim) && !each.equals(operator.newcomer))
            .sorted(Comparator.comparing(each -> !each.equals(leader)))
            .limit((operator.voters.size() - 1) / 2)
            .toList();
    cluster.note("losing " + lost);
    LocalCluster.crash(lost);
  }

  private void finishChange() {
    cluster.await("the repeated command succeeds", PATIENCE, operator::run);
  }

  private void awaitService(List<Machine> members, Duration limit) {
    List<Machine> waiting = new ArrayList<>(members);
    cluster.await(
        "service on " + members,
        limit,
        () -> {
          waiting.removeIf(member -> member.knowsALeader() && clients.isServedBy(member));
          return waiting.isEmpty();
        });
  }

  /** Returns whether a new invoice commits, and every running member has a recent log. */
  private boolean makesProgress() {
    RaftServer.Division leader = cluster.leader().flatMap(Machine::raft).orElse(null);
    if (leader == null || !leader.getInfo().isLeaderReady()) {
      return false;
    }
    long committed = leader.getRaftLog().getLastCommittedIndex();
    return runningMembers().stream().filter(Machine::knowsALeader).anyMatch(clients::isServedBy)
        && runningMembers().stream()
            .flatMap(each -> each.raft().stream())
            .allMatch(raft -> raft.getRaftLog().getFlushIndex() >= committed);
  }

  private List<Machine> runningMembers() {
    return cluster.running().stream().filter(this::isMember).toList();
  }

  private boolean hasIntendedRole(Machine machine) {
    RaftPeerRole role =
        operator.voters.contains(machine) ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER;
    RaftConfiguration latest = cluster.configuration().orElseThrow();
    return !machine.equals(operator.newcomer)
        || LocalCluster.names(latest.getCurrentPeers(role)).contains(machine.name());
  }

  private boolean isMember(Machine machine) {
    RaftPeerId id = RaftPeerId.valueOf(machine.name());
    return cluster
        .configuration()
        .map(latest -> latest.getPeer(id, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER))
        .isPresent();
  }

  private static Set<String> names(List<Machine> machines) {
    return machines.stream().map(Machine::name).collect(Collectors.toSet());
  }
}
