package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.Condition.CRAWLS_AS_LEADER;
import static io.tidemark.node.cluster.leadership.Condition.DRAINED;
import static io.tidemark.node.cluster.leadership.Condition.IN_PREFERRED_ZONE;
import static io.tidemark.node.cluster.leadership.Condition.NO_ARCHIVE;

import io.tidemark.core.archive.ArchiveMode;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What must hold once the conditions no longer change. It judges by the true conditions, which the
 * members can only infer. A member is <em>sound</em> if its disk, network and reports work.
 *
 * <ol>
 *   <li>Leadership settles, even without the pauses. A defect that follows leadership and a drain
 *       beside voters of version 1.2 may keep it moving.
 *   <li>Clients are served if a majority <em>works</em>, however slowly, and includes a voter that
 *       can lead and one that is not drained. A sound majority serves them promptly.
 *   <li>If there is a sound majority, none of its voters would be a better leader.
 *   <li>Conditions that all members share move nothing.
 * </ol>
 */
final class Invariants {

  /** Longer than any rule takes to notice a defect and to act on it. */
  private static final long QUIET_MILLIS = 20_000;

  /** The zone's rule first waits for 30 s. */
  private static final long ZONE_QUIET_MILLIS = 35_000;

  private static final int ELECTIONS_MAX = 4;
  private static final long OUTAGE_MILLIS_MAX = 6_000;

  /** Allows for the slowest disks, and for the elections of a leadership that keeps moving. */
  private static final long IMPAIRED_OUTAGE_MILLIS_MAX = 20_000;

  private final SimulatedCluster cluster;
  private final Situation situation;

  private Invariants(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.situation = cluster.situation;
  }

  /** Runs a situation, and describes the first invariant that it violates. */
  static Optional<String> violation(Situation situation) {
    return violation(situation, 0);
  }

  /**
   * @param calmMillis how long to run with all pauses after the last change
   */
  static Optional<String> violation(Situation situation, long calmMillis) {
    SimulatedCluster cluster =
        new SimulatedCluster(situation).runUntil(situation.changes().getLast() + calmMillis);
    return Optional.of(new Invariants(cluster).check())
        .filter(violated -> !violated.isEmpty())
        .map(violated -> violated + ": " + cluster);
  }

  private String check() {
    if (settles()) {
      return isServed(OUTAGE_MILLIS_MAX, Invariants::isSound) && isServedWhileImpaired()
          ? checkLeader()
          : "clients are not served";
    }
    if (!mayKeepMoving()) {
      return "leadership does not settle";
    }
    return isServedWhileImpaired() ? "" : "clients are not served";
  }

  private boolean isServedWhileImpaired() {
    return isServed(IMPAIRED_OUTAGE_MILLIS_MAX, this::works);
  }

  /** Returns false if these voters could serve clients, and none has been served for too long. */
  private boolean isServed(long outageMillisMax, Predicate<SimulatedRaft> counts) {
    List<SimulatedRaft> voters = cluster.rafts.stream().filter(counts).toList();
    boolean couldServe =
        voters.size() > situation.voters() / 2
            && voters.stream()
                .anyMatch(voter -> !voter.has(Condition.READS_HANG) && !blocksReplies(voter))
            && voters.stream().anyMatch(voter -> !voter.has(DRAINED));
    return !couldServe || cluster.outageMillis() <= outageMillisMax;
  }

  private String checkLeader() {
    boolean followsLeadership =
        situation.has(CRAWLS_AS_LEADER) || situation.has(Condition.OVERLOADED_AS_LEADER);
    boolean isShared =
        situation.faults().stream().allMatch(it -> it.members().size() == situation.voters());
    if (isShared && !followsLeadership && !cluster.moves.isEmpty()) {
      return "a shared condition has moved leadership";
    }
    List<SimulatedRaft> sound = cluster.rafts.stream().filter(Invariants::isSound).toList();
    if (sound.size() <= situation.voters() / 2) {
      return "";
    }
    return sound.stream()
        .filter(voter -> Arrays.compare(defects(voter), defects(cluster.leader())) < 0)
        .findFirst()
        .map(better -> better.name + " would be a better leader")
        .orElse("");
  }

  /** Runs until nothing has moved for a while, although no pause prevented it. */
  private boolean settles() {
    long quietMillis = situation.has(IN_PREFERRED_ZONE) ? ZONE_QUIET_MILLIS : QUIET_MILLIS;
    int eventsBefore = events();
    int electionsBefore = cluster.elections.size();
    long quietFromMillis = cluster.nowMillis();
    boolean paused = eventsBefore > 0;
    while (cluster.elections.size() - electionsBefore <= ELECTIONS_MAX
        && events() - eventsBefore <= 3 * ELECTIONS_MAX) {
      int seen = events();
      cluster.runUntil(cluster.nowMillis() + 1_000);
      if (events() > seen) {
        quietFromMillis = cluster.nowMillis();
        paused = true;
      } else if (paused && cluster.nowMillis() - quietFromMillis >= 5_000) {
        cluster.members.forEach(SimulatedMember::skipPauses);
        quietFromMillis = cluster.nowMillis();
        paused = false;
      } else if (cluster.nowMillis() - quietFromMillis >= quietMillis) {
        return true;
      }
    }
    return false;
  }

  private int events() {
    return cluster.moves.size() + cluster.elections.size();
  }

  private boolean mayKeepMoving() {
    return anyHas(CRAWLS_AS_LEADER);
  }

  private boolean anyHas(Condition condition) {
    return cluster.rafts.stream().anyMatch(member -> member.has(condition));
  }

  private static boolean isSound(SimulatedRaft member) {
    return member.conditions.stream().allMatch(it -> it.kind == Condition.Kind.OTHER);
  }

  /**
   * Returns whether it stores entries. Only a voter that reports can prove that entries are lost.
   */
  private boolean works(SimulatedRaft member) {
    if (member.has(Condition.NO_REPORTS) && cluster.leader().has(Condition.LOSES_LARGE_PACKETS)) {
      return false;
    }
    return member.conditions.stream()
        .noneMatch(it -> it.kind == Condition.Kind.NETWORK || it == Condition.LOG_HANGS);
  }

  private boolean blocksReplies(SimulatedRaft member) {
    return situation.archive() == ArchiveMode.SYNC && member.has(NO_ARCHIVE);
  }

  /** Returns which defects a member would have as the leader, the gravest first. */
  private boolean[] defects(SimulatedRaft member) {
    return new boolean[] {
      hasAny(
          member,
          Condition.DOWN,
          Condition.ISOLATED,
          Condition.LOSES_LARGE_PACKETS,
          Condition.LOG_HANGS,
          Condition.READS_HANG),
      blocksReplies(member),
      hasAny(
              member,
              Condition.LOSES_INCOMING_LARGE_PACKETS,
              Condition.CLOSED_PORT,
              Condition.FSYNC_3000_MILLIS)
          || (member.has(Condition.READS_CRAWL) && !situation.idle()),
      member.has(DRAINED),
      situation.archive() == ArchiveMode.ASYNC && member.has(NO_ARCHIVE),
      hasAny(member, Condition.FSYNC_1300_MILLIS, Condition.FSYNC_400_MILLIS)
          || (member.has(Condition.READS_SLOW) && !seemsOverloaded(member)),
      // The zone's rule waits five minutes while a voter doesn't serve.
      !member.has(IN_PREFERRED_ZONE) && cluster.rafts.stream().allMatch(Invariants::serves)
    };
  }

  private static boolean seemsOverloaded(SimulatedRaft member) {
    return hasAny(member, Condition.OVERLOADED_AS_LEADER, Condition.LATE_REPORTS);
  }

  private static boolean serves(SimulatedRaft member) {
    return isSound(member) && !member.has(DRAINED);
  }

  private static boolean hasAny(SimulatedRaft member, Condition... conditions) {
    return Arrays.stream(conditions).anyMatch(member::has);
  }
}
