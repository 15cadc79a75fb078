package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.ZoneSensor.DEGRADED_MILLIS;
import static io.tidemark.node.cluster.leadership.ZoneSensor.STEADY_MILLIS;
import static io.tidemark.node.cluster.leadership.ZoneSensor.TRANSFERRED_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.config.Zones;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** n1 leads in zone a, and prefers zone c. */
final class PreferredZoneTest {
  private static final long NEVER = -1;
  private static final long HOUR_MILLIS = 3_600_000;
  private static final long COMMIT_INDEX = 5_000;
  private static final MemberStatus N2 = voter("n2", new Zones("b", "c"), 0);
  private static final MemberStatus N3 = voter("n3", new Zones("c", "c"), 0);

  private final FakeRaft raft = new FakeRaft();
  private final PeerHealth peers = new PeerHealth();
  private final LeadershipService service =
      raft.service(peers, new Candidacy(1_200), new Zones("a", "c"), 1_200);

  PreferredZoneTest() {
    raft.last = COMMIT_INDEX - 1;
    raft.append();
    raft.commitAndApply();
  }

  @Test
  void leadershipMovesToTheMostCurrentVoterOfTheZoneOnceItIsSteady() {
    raft.followers.put(N2.name(), COMMIT_INDEX - 10);
    assertEquals(STEADY_MILLIS, waitMillis(voter("n2", N3.zones(), 10), N3));
    assertEquals(List.of("transfer n3"), raft.actions);
    assertEquals(List.of(Reason.ZONE), raft.announced);
  }

  @Test
  void aVoterThatIsDownDrainedOrBehindIsNeverChosen() {
    assertEquals(NEVER, waitMillis(N2, down("n3")));
    assertEquals(NEVER, waitMillis(N2, FakeRaft.status(N3.name(), N3.zones(), COMMIT_INDEX, true)));
    assertEquals(NEVER, waitMillis(N2, voter("n3", N3.zones(), 1_001)));
  }

  @Test
  void aSlowVoterIsChosenOnlyOnceItHasBeenFastForAWhile() {
    peers.responded(N3.name(), HealthReports.of(COMMIT_INDEX, true, "", "slow", 800, Map.of()), 1);
    assertEquals(NEVER, waitMillis(N2, N3));
    peers.responded(N3.name(), HealthReports.of(COMMIT_INDEX, true, "", "", 0, Map.of()), 1);
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
  }

  @Test
  void aListenerOrAVoterWithoutAZoneIsNeverChosen() {
    assertEquals(NEVER, waitMillis(N2, voter("n3", Zones.NONE, 0)));
    raft.voters = 2;
    raft.followers.remove(N3.name());
    assertEquals(NEVER, waitMillis(N2, N3));
  }

  @Test
  void aVoterThatWouldPassLeadershipOnIsNeverChosen() {
    assertEquals(NEVER, waitMillis(N2, voter("n3", new Zones("c", "a"), 0)));
    assertEquals(STEADY_MILLIS, waitMillis(N2, voter("n3", new Zones("c", ""), 0)));
  }

  @Test
  void aVoterThatCannotWriteTheArchiveIsNeverChosen() {
    raft.writesArchive = voter -> !voter.equals(N3.name());
    assertEquals(NEVER, waitMillis(N2, N3));
  }

  @Test
  void theWaitStartsOverIfTheSuccessorFallsBehind() {
    observe(20_000, N2, N3);
    observe(1_000, N2, voter("n3", N3.zones(), 1_001));
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
  }

  @Test
  void aRollingRestartFinishesFirst() {
    observe(20_000, N2, N3);
    observe(120_000, down("n2"), N3);
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
  }

  @Test
  void aVoterThatStaysDownOnlyDelaysTheHandOver() {
    assertEquals(DEGRADED_MILLIS, waitMillis(down("n2"), N3));
  }

  @Test
  void aTransferByAnOperatorIsRespectedForAWhile() {
    follow(N3.name());
    follow(null);
    assertEquals(TRANSFERRED_MILLIS, waitMillis(N2, N3));
  }

  @Test
  void leadershipReturnsSoonAfterThePreviousLeaderRestarted() {
    follow(N3.name());
    observe(5_000, N2, down("n3"));
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
  }

  @Test
  void timeAsAFollowerDoesNotCount() {
    observe(20_000, N2, N3);
    follow(null);

    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
  }

  @Test
  void thePauseBetweenAttemptsDoublesUpToALimitAndResetsAfterACalmHour() {
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
    for (long minutes : new long[] {1, 2, 4, 8, 16, 32, 60, 60}) {
      assertEquals(minutes * 60_000, waitMillis(N2, N3));
    }
    observe(2 * HOUR_MILLIS, N2, down("n3"));
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
    assertEquals(60_000, waitMillis(N2, N3));
  }

  @Test
  void aSuccessorThatKeepsCrashingIsTriedLessOften() {
    assertEquals(STEADY_MILLIS, waitMillis(N2, N3));
    for (long minutes : new long[] {1, 2, 4}) {
      follow(N3.name());
      observe(1_000, N2, down("n3"));
      assertEquals(minutes * 60_000 - 1_000, waitMillis(N2, N3));
    }
  }

  /** Lets another member lead for a moment, or none. */
  private void follow(@Nullable NodeName leader) {
    raft.leader = leader;
    service.poll();
    raft.leader = FakeRaft.N1;
    raft.term++;
  }

  /** Returns how long it takes until a hand-over, to the nearest second. */
  private long waitMillis(MemberStatus... members) {
    long millis = poll(HOUR_MILLIS + 60_000, members);
    return millis == NEVER ? NEVER : Math.round(millis / 1e3) * 1_000;
  }

  private void observe(long millis, MemberStatus... members) {
    assertEquals(NEVER, poll(millis, members));
  }

  private long poll(long millisMax, MemberStatus... members) {
    raft.statuses =
        name -> Arrays.stream(members).filter(it -> it.name().equals(name)).findAny().orElseThrow();
    raft.actions.clear();
    for (long millis = 0; millis < millisMax; millis += ProgressWatch.POLL_MILLIS) {
      service.poll();
      if (!raft.actions.isEmpty()) {
        return millis;
      }
    }
    return NEVER;
  }

  private static MemberStatus voter(String name, Zones zones, long lag) {
    return FakeRaft.status(new NodeName(name), zones, COMMIT_INDEX - lag, false);
  }

  private static MemberStatus down(String name) {
    return new MemberStatus(
        new NodeName(name),
        MemberStatus.Role.VOTER,
        MemberStatus.State.DOWN,
        name + ":7400",
        MemberStatus.ProcessStatus.UNKNOWN,
        MemberStatus.RaftStatus.UNKNOWN,
        false,
        "",
        false);
  }
}
