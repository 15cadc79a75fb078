package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.FakeRaft.N2;
import static io.tidemark.node.cluster.leadership.FakeRaft.N3;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.config.Zones;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The moves that a leader's network causes. */
final class SickNetworkTest {

  /** A probe's result is seen at the next poll. */
  private static final long PROBE_MILLIS = ProgressWatch.POLL_MILLIS;

  private final FakeRaft raft = new FakeRaft();
  private final PeerHealth peers = new PeerHealth();
  private final Candidacy candidacy = new Candidacy(1_200);
  private final ProgressWatch progress = new ProgressWatch(raft, peers, candidacy);
  private LeadershipService service = raft.service(peers, candidacy, Zones.NONE, 1_200);

  /** What every follower reports about its links. */
  private final Map<String, LinkState> links =
      new HashMap<>(Map.of("n1", LinkState.WORKS, "n2", LinkState.WORKS, "n3", LinkState.WORKS));

  private final Set<NodeName> withoutArchive = new HashSet<>();
  private boolean reporting = true;
  private boolean largePacketsArrive = true;
  private boolean congested;
  private long logWaitMillis;
  private long followersApplied;

  SickNetworkTest() {
    raft.writesArchive = voter -> !withoutArchive.contains(voter);
    pass(1_000);
  }

  @Test
  void aLeaderWhoseEntriesAreLostResignsAfterFiveSeconds() {
    loseAppend(0);
    pass(4_900);
    assertActions();
    pass(100);
    assertActions("resign 1");
  }

  @Test
  void aLargeAppendGetsTimeForASlowLinkAlsoAcrossAReconnection() {
    loseAppend(1_000_000);
    pass(10_000);
    raft.unansweredBytes = 0;
    pass(14_900);
    assertActions();
    pass(100);
    assertActions("resign 1");
  }

  @Test
  void aLargeAppendGetsNoExtraTimeIfLargePacketsAreLost() {
    largePacketsArrive = false;
    loseAppend(4 << 20);
    pass(5_000);
    assertActions("resign 1");
    assertEquals(1.0, progress.cutOffRatio());
  }

  @Test
  void aLeaderStaysWhileItsFollowersSlowlyCatchUp() {
    raft.committed = 100;
    raft.flushed = raft.last = 200;
    for (int i = 0; i < 50; i++) {
      pass(4_000);
      raft.followers.replaceAll((_, stored) -> stored + 1);
    }
    assertActions();
  }

  static Stream<Named<Consumer<SickNetworkTest>>> doubts() {
    return Stream.of(
        Named.of("the followers' disks are slow", test -> test.logWaitMillis = 1_000),
        Named.of("their reports are old", test -> test.reporting = false),
        Named.of("they run an earlier version", test -> test.links.clear()),
        Named.of("one can't reach the other", test -> test.links.put("n3", LinkState.DOWN)),
        Named.of(
            "they lose large packets too",
            test -> test.links.replaceAll((_, _) -> LinkState.LOSES_LARGE_PACKETS)),
        Named.of("they receive snapshots", test -> test.raft.needsSnapshot = true),
        Named.of("they are no majority", test -> test.raft.voters = 5),
        Named.of("the voters are changing", test -> test.raft.joint = true));
  }

  @ParameterizedTest
  @MethodSource("doubts")
  void aLeaderStaysWithoutAProvenReplacement(Consumer<SickNetworkTest> doubt) {
    links.put("n1", LinkState.DOWN);
    largePacketsArrive = false;
    loseAppend(0);
    doubt.accept(this);
    pass(600_000);
    assertActions();
  }

  @Test
  void threeOfFiveVotersAreAReplacement() {
    raft.voters = 5;
    raft.followers.put(new NodeName("n4"), 0L);
    links.putAll(Map.of("n4", LinkState.WORKS, "n5", LinkState.DOWN));
    loseAppend(0);
    pass(5_100);
    assertActions("resign 1");
  }

  @Test
  void anUnreachableLeaderTransfersWithGrowingPausesAndNeverResigns() {
    links.put("n1", LinkState.DOWN);
    pass(3_000 + PROBE_MILLIS);
    assertActions("transfer n2");
    pass(3_000 + PROBE_MILLIS);
    assertActions("transfer n2", "transfer n3");
    raft.actions.clear();
    for (long millis : new long[] {26_900, 60_000, 120_000, 240_000, 480_000, 600_000, 600_000}) {
      pass(millis);
      assertActions();
      pass(PROBE_MILLIS);
      assertActions("transfer n2");
      raft.actions.clear();
    }
  }

  @Test
  void aFailedTransferDoesNotDelayAResignation() {
    largePacketsArrive = false;
    pass(6_000);
    loseAppend(2_000);
    pass(5_000);
    assertActions("transfer n2", "transfer n3", "resign 1");
  }

  @Test
  void inSyncTheSuccessorMustBeAbleToWriteTheArchive() {
    raft.syncArchive = true;
    withoutArchive.addAll(Set.of(N2, N3));
    links.put("n1", LinkState.DOWN);
    pass(60_000);
    assertActions();
    withoutArchive.remove(N3);
    pass(100 + PROBE_MILLIS);
    assertActions("transfer n3");
  }

  @Test
  void inAsyncAnOutageOfTheArchiveDoesNotKeepAnUnreachableLeader() {
    withoutArchive.addAll(Set.of(N2, N3));
    links.put("n1", LinkState.DOWN);
    pass(3_000 + PROBE_MILLIS);
    assertActions("transfer n2");
  }

  @Test
  void theWaitsGrowWithTheElectionTimeout() {
    service = raft.service(peers, candidacy, Zones.NONE, 10_000);
    loseAppend(0);
    pass(25_000);
    assertActions();
    pass(100);
    assertActions("resign 1");
  }

  @Test
  void aFormerLeaderAsksForNoVotesUntilAnotherHasCommittedAndIsUnfitForTenMinutes() {
    resign();
    pass(2_000);
    assertFalse(raft.candidacyAllowed);
    followersApplied = 1;
    pass(100);
    assertTrue(raft.candidacyAllowed);

    raft.leader = N2;
    raft.commitAndApply();
    pass(597_000);
    assertFalse(progress.health().fitToLead());
    pass(1_000);
    assertTrue(progress.health().fitToLead());
  }

  @Test
  void aFormerLeaderRunsAgainIfNobodyElseIsElected() {
    resign();
    pass(11_900);
    assertFalse(raft.candidacyAllowed);
    pass(100);
    assertTrue(raft.candidacyAllowed);
  }

  @Test
  void aPeerThatHasJustReturnedIsNotSaidToLoseLargePackets() {
    reporting = false;
    largePacketsArrive = false;
    pass(10_000);
    assertEquals(LinkState.DOWN, progress.health().links().get("n2"));
    reporting = true;
    pass(5_000);
    assertEquals(Map.of(), progress.health().links());
  }

  @Test
  void largeRequestsThatAreOnlyLateDoNotShortenTheWait() {
    congested = true;
    largePacketsArrive = false;
    loseAppend(1_000_000);
    pass(20_000);
    assertActions();
  }

  @Test
  void aLeaderThatWasReplacedAndIsElectedAgainResignsWithoutAPause() {
    resign();
    raft.append();
    raft.commitAndApply();
    pass(100);
    raft.leader = FakeRaft.N1;
    raft.term = 3;
    loseAppend(0);
    pass(5_100);
    assertActions("resign 1", "resign 3");
  }

  @Test
  void aFormerLeaderThatCannotReachItsSuccessorIsStalledAtOnce() {
    largePacketsArrive = false;
    resign();
    raft.leader = N2;
    pass(100);
    assertTrue(progress.isLeftBehind());
  }

  private void resign() {
    loseAppend(0);
    pass(5_000);
    assertActions("resign 1");
    raft.leader = null;
  }

  private void loseAppend(int bytes) {
    raft.flushed = ++raft.last;
    raft.unansweredBytes = bytes;
  }

  private void pass(long millis) {
    for (long passed = 0; passed < millis; passed += ProgressWatch.POLL_MILLIS) {
      raft.followers.keySet().forEach(this::respond);
      progress.poll();
      service.poll();
    }
  }

  private void respond(NodeName follower) {
    if (reporting) {
      String archiveFault = withoutArchive.contains(follower) ? "the store is down" : "";
      peers.responded(
          follower,
          new MemberHealth(
              followersApplied,
              true,
              "",
              "",
              logWaitMillis,
              Map.of(),
              links,
              "",
              0,
              archiveFault,
              0),
          1);
    }
    if (largePacketsArrive) {
      peers.respondedToLarge(follower);
    } else if (!congested) {
      peers.largeFailed(follower);
    }
  }

  private void assertActions(String... expected) {
    assertEquals(List.of(expected), raft.actions);
  }
}
