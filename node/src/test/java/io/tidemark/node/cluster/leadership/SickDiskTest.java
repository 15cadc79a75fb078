package io.tidemark.node.cluster.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.config.Zones;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The moves that a leader's disk causes. */
final class SickDiskTest {

  private final FakeRaft raft = new FakeRaft();
  private final PeerHealth peers = new PeerHealth();
  private final LeadershipService service =
      raft.service(peers, new Candidacy(1_200), Zones.NONE, 1_200);
  private long followersSlowApplyMillis;

  @Test
  void aLeaderWhoseLogHangsTransfersAfterTwoSecondsAndThenResigns() {
    raft.append();
    pass(2_000);
    assertActions();
    pass(100);
    assertActions("transfer n2");
    pass(500);
    assertActions("transfer n2", "resign 1");
  }

  @Test
  void aResignationDoesNotCarryOverToTheNextTerm() {
    raft.append();
    pass(2_100);
    raft.commitAndApply();
    raft.term = 3;
    pass(60_000);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderStaysWhenAllDisksPause() {
    raft.last++;
    pass(60_000);
    assertActions();
  }

  @Test
  void aLeaderStaysUnlessItsFollowersAreAMajorityWithoutIt() {
    raft.voters = 5;
    raft.append();
    pass(60_000);
    assertActions();
    raft.followers.put(new NodeName("n4"), raft.last);
    pass(2_100);
    assertActions("transfer n2");
  }

  @Test
  void aSoleVoterStays() {
    raft.voters = 1;
    raft.followers.clear();
    raft.append();
    pass(60_000);
    assertActions();
  }

  @Test
  void aLeaderStaysWhenItsFollowersDisksAreAsSlow() {
    followersReport(HealthReports.of(0, true, "", "", 700, Map.of()));
    writeFor(60_000, 800);
    followersReport(HealthReports.of(0, true, "", "slow", 3_000, Map.of()));
    writeFor(60_000, 3_000);
    assertActions();
  }

  @Test
  void aHungLeaderGivesWayEvenToSlowFollowers() {
    followersReport(HealthReports.of(0, true, "", "slow", 300, Map.of()));
    raft.append();
    pass(2_400);
    assertActions("transfer n2");
  }

  @Test
  void aSlowLeaderHandsOverAtMostOnceInFiveMinutes() {
    writeFor(60_000, 0);
    writeFor(10_000, 800);
    assertActions("transfer n2");
    raft.term = 3;
    writeFor(290_000, 800);
    assertEquals(1, raft.actions.size());
    writeFor(15_000, 800);
    assertEquals(2, raft.actions.size());
  }

  @Test
  void aHandOverThatFailedIsRetried() {
    writeFor(40_000, 800);
    assertActions("transfer n2", "transfer n3");
  }

  @Test
  void occasionalSlowWritesChangeNothing() {
    for (int i = 0; i < 50; i++) {
      writeFor(2_000, 0);
      writeFor(1_500, 1_500);
    }
    assertActions();
  }

  @Test
  void aLeaderThatCannotApplyGivesWayOnlyIfItsFollowersCan() {
    raft.append();
    raft.commit();
    followersReport(HealthReports.of(0, true, "", "", 0, Map.of()));
    pass(60_000);
    assertActions();
    followersReport(HealthReports.of(1, true, "", "", 0, Map.of()));
    pass(4_100);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatAppliesSlowlyHandsOverUnlessItIsOverloaded() {
    applySlowly(5, 5);
    assertActions();
    applySlowly(1, 1);
    assertActions("transfer n2");
  }

  @Test
  void oneLateLinkIsNoOverload() {
    applySlowly(0, 9);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatAppliesSlowlyStaysWhileItsFollowersAreBecomingSlowToo() {
    followersSlowApplyMillis = 6_000;
    applySlowly(0, 0);
    assertActions();
    followersSlowApplyMillis = 1_000;
    applySlowly(0, 0);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatIsFourSecondsBehindGivesWayToQuickFollowers() {
    followersReport(farAhead(0));
    applyTwicePerSecond(4_000);
    assertActions();
    applyTwicePerSecond(500);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatIsBehindGivesWayToSlowFollowersOnceItHangs() {
    followersReport(farAhead(9_000));
    applyTwicePerSecond(5_000);
    assertActions();
    pass(1_800);
    assertActions("transfer n2");
  }

  @Test
  void aSlowFollowerKeepsALeaderOnlyUntilThatIsEightSecondsBehind() {
    reports("n2", farAhead(4_000));
    reports("n3", farAhead(0));
    applyTwicePerSecond(8_000);
    assertActions();
    applyTwicePerSecond(500);
    assertActions("transfer n3");
  }

  @Test
  void aLeaderThatIsBehindDoesNotGiveWayToAFollowerThatIsFurtherBehind() {
    raft.voters = 5;
    raft.followers.put(new NodeName("n4"), raft.last);
    raft.followers.put(new NodeName("n5"), raft.last);
    followersReport(farAhead(4_000));
    reports("n2", HealthReports.of(0, true, "", "", 0, Map.of()));
    applyTwicePerSecond(8_500);
    assertActions("transfer n3");
  }

  @Test
  void aLeaderThatIsBehindStaysIfItsMajorityIncludesAStalledFollower() {
    reports("n2", farAhead(0));
    reports("n3", HealthReports.of(1_000, false, "stalled", "", 0, Map.of()));
    applyTwicePerSecond(60_000);
    assertActions();
  }

  @Test
  void aLeaderThatIsBehindWaitsForASuccessorThatCanWriteTheSyncArchive() {
    raft.syncArchive = true;
    followersReport(farAhead(0).withArchiveFault("access denied"));
    applyTwicePerSecond(60_000);
    assertActions();
    reports("n3", farAhead(0));
    applyTwicePerSecond(500);
    assertActions("transfer n3");
  }

  @Test
  void aLeaderThatIsBehindGivesWayIfNoVoterCanWriteTheSyncArchive() {
    raft.syncArchive = true;
    raft.archiveFailing = true;
    raft.writesArchive = _ -> false;
    followersReport(farAhead(0).withArchiveFault("store unreachable"));
    applyTwicePerSecond(4_500);
    assertActions("transfer n2");
  }

  @Test
  void aFollowerWithoutAReportCountsForTheMajorityButIsNoSuccessor() {
    raft.voters = 5;
    raft.followers.put(new NodeName("n4"), raft.last);
    raft.followers.put(new NodeName("n5"), raft.last);
    reports("n3", HealthReports.of(1_000, false, "stalled", "", 0, Map.of()));
    reports("n4", farAhead(0));
    reports("n5", farAhead(0));
    pass(4_100);
    assertActions("transfer n4");
  }

  @Test
  void aLeaderThatHangsForTenSecondsGivesWayEvenIfNoFollowerCanWriteTheSyncArchive() {
    raft.syncArchive = true;
    followersReport(farAhead(0).withArchiveFault("access denied"));
    pass(10_000);
    assertActions();
    pass(100);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatIsBehindGivesWayEvenIfNoFollowerCanWriteAnAsyncArchive() {
    followersReport(farAhead(0).withArchiveFault("access denied"));
    applyTwicePerSecond(4_500);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatWritesSlowlyHandsOverEvenIfItsFollowersApplySlowly() {
    followersReport(new MemberHealth(0, true, "", "", 0, Map.of(), Map.of(), "", 0, "", 9_000));
    writeFor(10_000, 800);
    assertActions("transfer n2");
  }

  private static MemberHealth farAhead(long slowApplyMillis) {
    return new MemberHealth(1_000, true, "", "", 0, Map.of(), Map.of(), "", 0, "", slowApplyMillis);
  }

  private void applyTwicePerSecond(long millis) {
    for (long passed = 0; passed < millis; passed += 500) {
      raft.applied++;
      pass(500);
    }
  }

  private void applySlowly(int lateForN2, int lateForN3) {
    for (int i = 0; i < 20; i++) {
      raft.append();
      raft.commit();
      for (NodeName follower : raft.followers.keySet()) {
        int late = follower.value().equals("n2") ? lateForN2 : lateForN3;
        peers.responded(
            follower,
            new MemberHealth(
                raft.last,
                true,
                "",
                "",
                0,
                Map.of("n1", late),
                Map.of(),
                "",
                0,
                "",
                followersSlowApplyMillis),
            1);
      }
      pass(800);
      raft.commitAndApply();
      service.poll();
    }
  }

  private void reports(String follower, MemberHealth health) {
    peers.responded(new NodeName(follower), health, 1);
  }

  private void followersReport(MemberHealth health) {
    raft.followers.keySet().forEach(follower -> peers.responded(follower, health, 1));
  }

  private void writeFor(long millis, long fsyncMillis) {
    for (long passed = 0; passed < millis; passed += fsyncMillis + ProgressWatch.POLL_MILLIS) {
      raft.append();
      pass(fsyncMillis);
      raft.commitAndApply();
      service.poll();
    }
  }

  private void pass(long millis) {
    for (long passed = 0; passed < millis; passed += ProgressWatch.POLL_MILLIS) {
      service.poll();
    }
  }

  private void assertActions(String... expected) {
    assertEquals(List.of(expected), raft.actions);
  }
}
