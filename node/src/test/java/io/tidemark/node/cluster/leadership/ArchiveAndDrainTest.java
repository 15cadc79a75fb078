package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.FakeRaft.N1;
import static io.tidemark.node.cluster.leadership.FakeRaft.N2;
import static io.tidemark.node.cluster.leadership.FakeRaft.N3;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.config.Zones;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The moves that the archive, a drain or a request causes. */
final class ArchiveAndDrainTest {

  private static final MemberHealth HEALTHY = HealthReports.of(0, true, "", "", 0, Map.of());
  private static final MemberHealth SLOW = HealthReports.of(0, true, "", "slow", 900, Map.of());
  private static final MemberHealth HUNG = HealthReports.of(0, false, "", "", 0, Map.of());

  private final FakeRaft raft = new FakeRaft();
  private final PeerHealth peers = new PeerHealth();
  private final LeadershipService service =
      raft.service(peers, new Candidacy(1_200), Zones.NONE, 1_200);

  ArchiveAndDrainTest() {
    report(HEALTHY, HEALTHY);
  }

  @Test
  void onlyAVoterThatCanWriteReplacesALeaderThatCannot() {
    raft.archiveFailing = true;
    raft.writesArchive = _ -> true;
    pass(60_000);
    raft.writesArchive = _ -> false;
    pass(60_000);
    assertActions();
    raft.writesArchive = N3::equals;
    pass(4_500);
    assertActions("transfer n3");
    assertEquals(1, service.moves(Reason.ARCHIVE));
  }

  @Test
  void anOutageThatEndsDuringTheTestsChangesNoLeader() {
    raft.archiveFailing = true;
    for (int failures = 0; failures <= 6; failures++) {
      AtomicInteger left = new AtomicInteger(failures);
      raft.writesArchive = _ -> left.getAndDecrement() <= 0;
      pass(10_000);
    }
    assertActions();
  }

  @Test
  void aVoterThatPassesOnlyOnceDoesNotTakeOver() {
    raft.archiveFailing = true;
    AtomicInteger tests = new AtomicInteger();
    raft.writesArchive = it -> it.equals(N2) && tests.getAndIncrement() % 2 == 0;
    pass(60_000);
    assertActions();
  }

  @Test
  void aSlowVoterTakesOverOnlyIfThatEndsAnOutage() {
    raft.archiveFailing = true;
    raft.writesArchive = it -> !it.equals(N1);
    report(HUNG, SLOW);
    pass(60_000);
    assertActions();
    raft.syncArchive = true;
    pass(1_000);
    assertActions("transfer n3");
  }

  @Test
  void aFastWriterIsPreferredToASlowOne() {
    raft.syncArchive = true;
    raft.archiveFailing = true;
    raft.writesArchive = it -> !it.equals(N1);
    report(SLOW, HEALTHY);
    pass(3_000);
    assertActions("transfer n3");
  }

  @Test
  void aDrainedLeaderHandsOverToTheMostCurrentVoter() {
    raft.followers.put(N3, 1L);
    CompletableFuture<Void> replaced = service.drained();
    pass(200);
    assertActions("transfer n3");
    assertFalse(replaced.isDone());
    raft.leader = N3;
    pass(100);
    assertTrue(replaced.isDone());
    assertTrue(service.drained().isDone());
  }

  @Test
  void aDrainedFollowerThatIsElectedHandsOver() {
    raft.leader = N2;
    assertTrue(service.drained().isDone());
    pass(5_000);
    raft.leader = N1;
    raft.term++;
    pass(200);
    assertActions("transfer n2");
  }

  @Test
  void aProbeThatAllVotersFailDoesNotKeepADrainedLeader() {
    raft.syncArchive = true;
    raft.writesArchive = _ -> false;
    var _ = service.drained();
    pass(200);
    assertActions("transfer n2");
  }

  @Test
  void itsSuccessorIsHealthyIfPossible() {
    report(SLOW, HEALTHY);
    var _ = service.drained();
    pass(200);
    assertActions("transfer n3");
  }

  @Test
  void aSlowSuccessorIsBetterThanOneThatCannotWriteTheArchive() {
    report(HEALTHY, SLOW);
    raft.writesArchive = it -> !it.equals(N2);
    var _ = service.drained();
    pass(200);
    assertActions("transfer n3");
  }

  @Test
  void aDrainedLeaderRetriesWithGrowingPausesUntilItIsResumed() {
    var _ = service.drained();
    pass(3_000);
    assertActions("transfer n2", "transfer n3");
    pass(57_000);
    assertEquals(5, raft.actions.size());
    service.resumed();
    pass(5_000);
    assertEquals(5, raft.actions.size(), "a serving node may lead");
    var _ = service.drained();
    pass(200);
    assertEquals(6, raft.actions.size(), "a new drain waits for no earlier pause");
  }

  @Test
  void aDrainedLeaderNeverHandsOverToAVoterThatOnlyItsStatusShowsAsDrained() {
    raft.statuses = voter -> FakeRaft.status(voter, Zones.NONE, 0, true);
    AtomicInteger probes = new AtomicInteger();
    raft.writesArchive = voter -> !voter.equals(N1) || probes.incrementAndGet() > 0;
    var _ = service.drained();
    pass(60_000);
    assertActions();
    assertEquals(7, probes.get(), "the pause between probes doubles");
  }

  @Test
  void aDrainedSoleWriterStopsTestingTheStoreOnceTheOthersReportTheirFault() {
    raft.syncArchive = true;
    report(HEALTHY.withArchiveFault("denied"), HEALTHY.withArchiveFault("denied"));
    AtomicInteger tests = new AtomicInteger();
    raft.writesArchive = _ -> tests.incrementAndGet() < 0;
    var _ = service.drained();
    pass(60_000);
    assertActions();
    assertEquals(0, tests.get());
  }

  @Test
  void aProbeThatNeverEndsIsRepeated() {
    raft.probesHang = true;
    var _ = service.drained();
    pass(1_000);
    raft.probesHang = false;
    pass(4_500);
    assertActions("transfer n2");
  }

  @Test
  void aLeaderThatMustLeaveTakesTheBestResponsiveVoterEvenIfThatIsDrained() {
    report(HEALTHY.withDraining(true), SLOW);
    assertEquals(Optional.of(N3), service.bestSuccessor());
    raft.followers.remove(N3);
    assertEquals(Optional.of(N2), service.bestSuccessor());
    raft.followers.clear();
    assertEquals(Optional.empty(), service.bestSuccessor());
  }

  private void report(MemberHealth second, MemberHealth third) {
    peers.responded(N2, second, 1);
    peers.responded(N3, third, 1);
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
