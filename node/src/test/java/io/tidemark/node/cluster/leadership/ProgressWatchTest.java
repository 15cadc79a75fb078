package io.tidemark.node.cluster.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ProgressWatchTest {

  private static final MemberHealth AHEAD = HealthReports.of(1_000, true, "", "", 0, Map.of());

  private final FakeRaft raft = new FakeRaft();
  private final PeerHealth peers = new PeerHealth();
  private final ProgressWatch watch = new ProgressWatch(raft, peers, new Candidacy(1_200));

  ProgressWatchTest() {
    raft.leader = FakeRaft.N2;
    watch.poll();
  }

  @Test
  void anIdleMemberIsHealthy() {
    pass(60_000);
    assertTrue(watch.health().fitToLead());
    assertEquals(0, watch.stalledMillis());
  }

  @Test
  void aMemberIsStalledAfterTenSecondsAndRecoversWithItsDisk() {
    raft.append();
    pass(9_900);
    assertEquals("", watch.stall());
    pass(100);
    assertStall("unable to write its log for 10 s");
    raft.commitAndApply();
    pass(100);
    assertTrue(watch.health().fitToLead());
  }

  @Test
  void applyingAnEarlierEntryDoesNotHideAHungLog() {
    raft.flushed = 1;
    raft.last = 2;
    pass(13_000);
    raft.committed = 1;
    raft.applied = 1;
    pass(100);
    assertStall("unable to write its log for 13 s");
  }

  @Test
  void aMemberReportsItsSlowWaitsToApplyBeforeItCountsAsSlow() {
    for (int i = 0; i < 50; i++) {
      applyAfter(100);
    }
    assertEquals(0, watch.health().slowApplyMillis());

    for (int i = 0; i < 4; i++) {
      applyAfter(900);
    }
    assertFalse(watch.health().slow());
    assertEquals(3_200, watch.health().slowApplyMillis());

    pass(10_000);
    assertEquals(0, watch.health().slowApplyMillis());
  }

  private void applyAfter(long millis) {
    raft.append();
    raft.commit();
    pass(millis);
    raft.commitAndApply();
    watch.poll();
  }

  @Test
  void aLogThatStaysLockedIsAStall() {
    raft.locked = true;
    pass(10_000);
    assertStall("unable to write");
  }

  @Test
  void aMemberThatCannotApplyAsksForNoVotesUntilItCan() {
    raft.append();
    raft.commit();
    pass(10_000);
    assertStall("unable to apply");
    assertFalse(raft.candidacyAllowed);
    raft.commitAndApply();
    pass(100);
    assertTrue(raft.candidacyAllowed);
  }

  @Test
  void aLongReplayIsNoStall() {
    raft.last = 1_000;
    raft.commit();
    while (raft.applied++ < 500) {
      pass(100);
    }
    assertTrue(watch.health().fitToLead());
    assertTrue(raft.candidacyAllowed);
  }

  @Test
  void aMemberThatReceivesNoEntriesIsLeftBehind() {
    peers.responded(FakeRaft.N3, AHEAD, 1);
    pass(10_000);
    assertStall("behind the other members");
    assertTrue(watch.isLeftBehind());
  }

  @Test
  void nobodyIsLeftBehindIfAllAreStalled() {
    peers.responded(FakeRaft.N2, HealthReports.of(1, false, "", "", 0, Map.of()), 1);
    raft.append();
    pass(10_000);
    assertStall("unable to write");
    assertFalse(watch.isLeftBehind());
  }

  @Test
  void withoutAQuorumASurvivorIsNotBehindAnotherThatGotFurther() {
    FakeRaft other = new FakeRaft();
    other.append();
    other.commitAndApply();
    other.leader = null;
    raft.leader = null;
    peers.responded(
        FakeRaft.N2, new ProgressWatch(other, new PeerHealth(), new Candidacy(1_200)).health(), 1);
    pass(60_000);
    assertEquals("", watch.stall());
  }

  @Test
  void aLeaderIsStalledIfNoFollowerStoresItsEntries() {
    raft.leader = FakeRaft.N1;
    raft.flushed = ++raft.last;
    pass(10_000);
    assertStall("no entry has been committed for 10 s; check the leader's network");
    peers.responded(FakeRaft.N2, HealthReports.of(0, false, "", "", 10_000, Map.of()), 1);
    pass(100);
    assertStall("check the other voters' disks");
  }

  @Test
  void aFollowerThatCannotReachItsLeaderIsStalled() {
    peers.retain(Set.of(FakeRaft.N2, FakeRaft.N3));
    pass(12_000);
    assertEquals("", watch.stall());
    pass(1_000);
    assertStall("its last leader, n2, responds to no member");
    assertFalse(watch.isLeftBehind());
    peers.responded(
        FakeRaft.N3,
        new MemberHealth(0, true, "", "", 0, Map.of(), Map.of("n2", LinkState.WORKS), "", 0, "", 0),
        1);
    pass(100);
    assertStall("its requests to the leader fail; check the firewall");
    assertTrue(watch.isLeftBehind());
    peers.respondedToLarge(FakeRaft.N2);
    pass(100);
    assertEquals("", watch.stall());
  }

  @Test
  void aSnapshotIsStalledOnlyWhileItDoesNotAdvance() {
    pass(20_000);
    assertEquals(0, watch.health().snapshotStalledMillis());
    raft.snapshotProgress = 7;
    pass(20_100);
    assertEquals(20_000, watch.health().snapshotStalledMillis());
    raft.snapshotProgress++;
    pass(100);
    assertEquals(0, watch.health().snapshotStalledMillis());
  }

  @Test
  void aFormerLeaderWhoseDiskHangsIsStalledAsSoonAsTheOthersMoveOn() {
    raft.append();
    pass(2_500);
    raft.leader = null;
    peers.responded(FakeRaft.N2, AHEAD, 1);
    pass(100);
    assertTrue(watch.isLeftBehind());
  }

  @Test
  void aSlowDiskIsRememberedUntilItHasBeenFastAgain() {
    writeThreeEntries(800);
    pass(60_000);
    assertTrue(watch.health().slow());
    writeThreeEntries(0);
    assertFalse(watch.health().slow());
  }

  @Test
  void retransmittedResponsesAreLateButDistantOnesAreNot() {
    for (int i = 0; i < 100; i++) {
      peers.responded(FakeRaft.N2, AHEAD, 300);
      peers.responded(FakeRaft.N3, AHEAD, i % 4 == 0 ? 205 : 1);
    }
    assertEquals(Map.of("n2", 0, "n3", 5), watch.health().lateResponses());
  }

  private void writeThreeEntries(long fsyncMillis) {
    for (int i = 0; i < 3; i++) {
      raft.append();
      pass(fsyncMillis);
      raft.commitAndApply();
      pass(5_000);
    }
  }

  private void pass(long millis) {
    for (long passed = 0; passed < millis; passed += ProgressWatch.POLL_MILLIS) {
      watch.poll();
    }
  }

  private void assertStall(String expected) {
    assertTrue(watch.stall().contains(expected), watch.stall());
  }
}
