package io.tidemark.node.cluster.leadership;

import static io.tidemark.core.archive.ArchiveMode.ASYNC;
import static io.tidemark.core.archive.ArchiveMode.SYNC;
import static io.tidemark.node.cluster.leadership.Condition.CLOSED_PORT;
import static io.tidemark.node.cluster.leadership.Condition.CRAWLS_AS_LEADER;
import static io.tidemark.node.cluster.leadership.Condition.DOWN;
import static io.tidemark.node.cluster.leadership.Condition.DRAINED;
import static io.tidemark.node.cluster.leadership.Condition.DRAIN_UNREPORTED;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_1300_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_3000_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.FSYNC_400_MILLIS;
import static io.tidemark.node.cluster.leadership.Condition.IN_PREFERRED_ZONE;
import static io.tidemark.node.cluster.leadership.Condition.LATE_REPORTS;
import static io.tidemark.node.cluster.leadership.Condition.LOG_HANGS;
import static io.tidemark.node.cluster.leadership.Condition.LOSES_INCOMING_LARGE_PACKETS;
import static io.tidemark.node.cluster.leadership.Condition.LOSES_LARGE_PACKETS;
import static io.tidemark.node.cluster.leadership.Condition.NO_ARCHIVE;
import static io.tidemark.node.cluster.leadership.Condition.NO_REPORTS;
import static io.tidemark.node.cluster.leadership.Condition.OVERLOADED_AS_LEADER;
import static io.tidemark.node.cluster.leadership.Condition.READS_CRAWL;
import static io.tidemark.node.cluster.leadership.Condition.READS_HANG;
import static io.tidemark.node.cluster.leadership.Condition.READS_SLOW;

import io.tidemark.node.cluster.leadership.Situation.Fault;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Situations whose outcome is stated exactly, which the {@link Invariants} don't do. */
@SuppressWarnings("ImmutableEnumChecker") // Nothing changes a situation or a test.
enum Scenario {
  DRAINED_SOLE_WRITER_LEADS(
      three(fault(DRAINED, 1), fault(NO_ARCHIVE, 2, 3).from(5_000)).with(SYNC),
      at(12_000, "n2", "n1").and(Scenario::serves).and(at(600_000, "n2", "n1"))),
  DRAINED_SOLE_WRITER_LEAVES_AN_ASYNC_ARCHIVE(
      three(fault(NO_ARCHIVE, 2, 3), fault(DRAINED, 1).from(40_000)).with(ASYNC),
      at(120_000, "n2")),
  SLOW_VOTER_AND_ONE_DOWN_ELECT(
      three(fault(DOWN, 3), fault(FSYNC_1300_MILLIS, 2), fault(DOWN, 1).from(10_600).until(11_000)),
      servesBy(10_600, 31_000)),
  VERY_SLOW_VOTER_AND_ONE_DOWN_ELECT(
      three(fault(DOWN, 3), fault(FSYNC_3000_MILLIS, 2), fault(DOWN, 1).from(10_600).until(11_000)),
      servesBy(10_600, 31_000)),

  HUNG_LOG_LEAVES(three(fault(LOG_HANGS, 1)), servesBy(100, 6_000)),
  HUNG_LOG_NEEDS_NO_REPORT(
      three(fault(LOG_HANGS, 1), fault(NO_REPORTS, 2)), firstAsks(2_500, "n3")),
  HUNG_LOG_PICKS_THE_MOST_CURRENT(
      three(fault(LOG_HANGS, 1), fault(FSYNC_400_MILLIS, 2)), firstAsks(3_000, "n3")),
  HUNG_LOG_AVOIDS_A_DRAINED_VOTER(
      three(fault(LOG_HANGS, 1), fault(DRAINED, 2)), firstAsks(2_500, "n3")),
  HUNG_LOG_LEAVES_AFTER_A_SHARED_PAUSE(
      three(fault(LOG_HANGS, 2, 3).until(3_000), fault(LOG_HANGS, 1)), servesBy(100, 12_000)),
  HUNG_LOG_AND_LOST_ENTRIES_RESIGN(
      three(fault(LOG_HANGS, 1), fault(LOSES_LARGE_PACKETS, 1)), servesBy(100, 16_000)),
  HUNG_SOLE_WRITER_LEAVES(
      three(fault(NO_ARCHIVE, 2, 3), fault(LOG_HANGS, 1).from(40_000)).with(SYNC),
      firstAsks(51_000, "n2")),
  VERY_SLOW_SOLE_WRITER_STAYS(
      three(fault(NO_ARCHIVE, 2, 3), fault(FSYNC_3000_MILLIS, 1).from(40_000)).with(SYNC),
      Scenario::stays),
  VERY_SLOW_SOLE_WRITER_TAKES_OVER(
      three(fault(FSYNC_3000_MILLIS, 2), fault(NO_ARCHIVE, 1, 3).from(20_000)).with(SYNC),
      at(60_000, "n2").and(cluster -> cluster.moves.size() == 1)),
  SHARED_SLOW_FSYNC_STAYS(
      three(fault(FSYNC_3000_MILLIS, 2, 3), fault(FSYNC_3000_MILLIS, 1).from(2_500)),
      Scenario::stays),
  SLOW_LEADER_WITHOUT_A_BETTER_MAJORITY_STAYS(
      three(fault(FSYNC_400_MILLIS, 3), fault(FSYNC_1300_MILLIS, 1).from(20_000)), Scenario::stays),
  SLOW_LOG_LEAVES(three(fault(FSYNC_400_MILLIS, 1)), at(15_000, "n2")),

  HUNG_READS_LEAVE_TO_THE_QUICKER(
      three(fault(READS_HANG, 1).from(10_000), fault(READS_SLOW, 2).from(10_000)),
      firstAsks(17_000, "n3")),
  HUNG_READS_LEAVE_TO_THE_ONLY_FOLLOWER(
      three(fault(READS_HANG, 1), fault(DOWN, 2)), at(9_000).and(servesBy(100, 16_000))),
  HUNG_READS_LEAVE_AFTER_A_PAUSE_OF_THE_FOLLOWERS(
      three(fault(LOG_HANGS, 2, 3).until(2_600), fault(READS_HANG, 1).from(3_000)),
      cluster -> cluster.runUntil(9_000).elections.size() == 1),
  HUNG_READS_WITH_THE_LONGEST_LOG_PASS_IT_ON(
      three(
          fault(READS_HANG, 2),
          fault(LOSES_INCOMING_LARGE_PACKETS, 3).from(4_000).until(6_000),
          fault(DOWN, 1).from(6_000)),
      at(40_000, "n2", "n3").and(Scenario::serves)),
  OVERLOADED_LEADER_STAYS(three(fault(OVERLOADED_AS_LEADER, 1, 2, 3)), Scenario::stays),
  ONE_LATE_LINK_IS_NO_OVERLOAD(
      Situation.of(5, fault(READS_SLOW, 1), fault(LATE_REPORTS, 5)), at(30_000, "n2")),
  SLOW_READS_THAT_REACH_THE_LEADER_FIRST_STAY(
      three(fault(READS_SLOW, 1).from(10_000), fault(READS_SLOW, 2, 3).from(15_000)),
      Scenario::stays),
  FAR_BEHIND_LEAVES_DESPITE_A_SLOW_FOLLOWER(
      three(fault(READS_SLOW, 2), fault(READS_CRAWL, 1).from(10_000)), at(45_000, "n3")),
  BEHIND_NEVER_LEAVES_TO_ONE_FURTHER_BEHIND(
      Situation.of(
              5,
              fault(NO_ARCHIVE, 3, 4, 5),
              fault(READS_CRAWL, 2),
              fault(READS_CRAWL, 1).from(40_000))
          .with(SYNC),
      Scenario::stays),
  BEHIND_SOLE_WRITER_STAYS(
      three(fault(NO_ARCHIVE, 2, 3), fault(READS_CRAWL, 1).from(40_000)).with(SYNC),
      Scenario::stays),
  BEHIND_LEAVES_IF_NOBODY_CAN_WRITE(
      three(fault(NO_ARCHIVE, 1, 2, 3), fault(READS_CRAWL, 1).from(40_000)).with(SYNC),
      at(70_000, "n2")),
  BEHIND_WAITS_FOR_A_SLOW_TRANSFER(
      three(fault(FSYNC_1300_MILLIS, 2, 3), fault(READS_CRAWL, 1).from(10_000)),
      cluster -> cluster.runUntil(120_000).elections.size() == 1),
  BEHIND_IS_NOT_HANDED_BACK(three(fault(READS_CRAWL, 1), fault(DRAINED, 2, 3)), at(120_000, "n2")),
  DEFECT_THAT_FOLLOWS_LEADERSHIP_MOVES_RARELY(
      three(fault(CRAWLS_AS_LEADER, 1, 2, 3)),
      cluster -> cluster.runUntil(600_000).moves.size() <= 30),

  LOST_ENTRIES_RESIGN(three(fault(LOSES_LARGE_PACKETS, 1)), servesBy(100, 14_000)),
  CUT_OFF_LEAVES_WITHOUT_A_STATUS(three(fault(LOSES_INCOMING_LARGE_PACKETS, 1)), at(15_000, "n2")),
  CUT_OFF_LEAVES_TO_FOLLOWERS_THAT_WAIT_FOR_IT(
      three(fault(CLOSED_PORT, 1), fault(READS_HANG, 2, 3).until(20_000)),
      cluster -> cluster.runUntil(60_000).elections.size() == 1),
  GAVE_WAY_IS_NOT_HANDED_BACK(
      three(fault(CLOSED_PORT, 1).until(20_000), fault(DRAINED, 2, 3).from(30_000)),
      at(590_000, "n2").and(at(620_000, "n2", "n1"))),

  ASYNC_ARCHIVE_JUSTIFIES_NO_SLOW_SUCCESSOR(
      three(fault(FSYNC_400_MILLIS, 2), fault(NO_ARCHIVE, 1, 3).from(20_000)).with(ASYNC),
      Scenario::stays),
  END_OF_AN_OUTAGE_MOVES_NOTHING(
      LongStream.range(20, 50)
          .mapToObj(end -> three(fault(NO_ARCHIVE, 1, 2, 3).until(100 * end)).with(SYNC))
          .toList(),
      at(10_000)),

  DRAINED_LEADER_SKIPS_A_VOTER_THAT_DOES_NOT_SERVE(
      three(fault(DRAINED, 1, 2), fault(DRAIN_UNREPORTED, 2), fault(DOWN, 3)), Scenario::stays),
  SLOW_LEADER_SEES_UNREPORTED_DRAINS(
      three(fault(FSYNC_400_MILLIS, 1), fault(DRAINED, 2, 3), fault(DRAIN_UNREPORTED, 2, 3)),
      Scenario::stays),
  LESSER_PAUSE_DELAYS_NO_GRAVER_MOVE(
      three(
          fault(FSYNC_400_MILLIS, 1).until(20_000),
          fault(DRAINED, 2, 3).from(40_000),
          fault(LOG_HANGS, 1).from(60_000)),
      at(60_000, "n2", "n1").and(servesBy(60_100, 66_000))),

  ZONE_WAITS_AND_THEN_MOVES(three(fault(IN_PREFERRED_ZONE, 3)), at(25_000).and(at(30_000, "n3"))),
  ZONE_WAITS_LONGER_WHILE_A_VOTER_IS_DOWN(
      three(fault(IN_PREFERRED_ZONE, 3), fault(DOWN, 2)), at(295_000).and(at(305_000, "n3"))),
  ZONE_WAITS_FOR_A_PREDECESSOR_THAT_STILL_SERVES(
      three(fault(IN_PREFERRED_ZONE, 1), fault(FSYNC_400_MILLIS, 1).until(20_000)),
      at(600_000, "n2").and(at(640_000, "n2", "n1")));

  /** Each seed has other election timeouts, and other times for the reports. */
  private static final int SEEDS = 6;

  final List<Situation> situations;
  private final Predicate<SimulatedCluster> outcome;

  Scenario(Situation situation, Predicate<SimulatedCluster> outcome) {
    this(LongStream.range(0, SEEDS).mapToObj(situation::withSeed).toList(), outcome);
  }

  Scenario(List<Situation> situations, Predicate<SimulatedCluster> outcome) {
    this.situations = situations;
    this.outcome = outcome;
  }

  /** Describes the first run with another outcome. */
  Optional<String> violation() {
    return situations.stream()
        .map(SimulatedCluster::new)
        .filter(outcome.negate())
        .findFirst()
        .map(SimulatedCluster::toString);
  }

  private static Situation three(Fault... faults) {
    return Situation.of(3, faults);
  }

  private static Fault fault(Condition condition, Integer... members) {
    return Fault.of(condition, members);
  }

  private static boolean stays(SimulatedCluster cluster) {
    return cluster.runUntil(120_000).moves.isEmpty();
  }

  /** Requires that by this time, exactly these members have been elected, in this order. */
  private static Predicate<SimulatedCluster> at(long millis, String... winners) {
    return cluster ->
        cluster.runUntil(millis).elections.stream()
            .map(election -> election.winner().value())
            .toList()
            .equals(List.of(winners));
  }

  private static Predicate<SimulatedCluster> firstAsks(long byMillis, String successor) {
    return cluster ->
        cluster.runUntil(byMillis).moves.stream()
            .limit(1)
            .map(SimulatedCluster.Move::successor)
            .anyMatch(asked -> asked != null && asked.name.value().equals(successor));
  }

  private static Predicate<SimulatedCluster> servesBy(long faultMillis, long millis) {
    return cluster -> cluster.runUntil(millis).outageMillis() < millis - faultMillis;
  }

  private static boolean serves(SimulatedCluster cluster) {
    return cluster.outageMillis() <= 200;
  }
}
