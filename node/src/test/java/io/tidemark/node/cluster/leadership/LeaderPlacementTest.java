package io.tidemark.node.cluster.leadership;

import static io.tidemark.node.cluster.leadership.LeaderPlacement.BACKOFF_MILLIS_MAX;
import static io.tidemark.node.cluster.leadership.LeaderPlacement.BACKOFF_MILLIS_MIN;
import static io.tidemark.node.cluster.leadership.LeaderPlacement.DEGRADED_MILLIS;
import static io.tidemark.node.cluster.leadership.LeaderPlacement.LAG_ENTRIES_MAX;
import static io.tidemark.node.cluster.leadership.LeaderPlacement.STEADY_MILLIS;
import static io.tidemark.node.cluster.leadership.LeaderPlacement.TRANSFERRED_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.Vitals;
import io.tidemark.node.config.Zones;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** n1 leads in zone a, and prefers zone c. */
final class LeaderPlacementTest {
  private static final long NEVER = -1;
  private static final long COMMIT_INDEX = 5_000;
  private static final NodeName SELF = new NodeName("n1");
  private static final MemberStatus N1 = voter("n1", new Zones("a", "c"), 0);
  private static final MemberStatus N2 = voter("n2", new Zones("b", "c"), 0);
  private static final MemberStatus N3 = voter("n3", new Zones("c", "c"), 0);

  private final LeaderPlacement placement = new LeaderPlacement(SELF, "c");
  private long now = -86_400_000; // A monotonic clock has no fixed origin.

  @Test
  void leadershipMovesToTheMostCurrentVoterOfTheZoneOnceItIsSteady() {
    List<MemberStatus> members = List.of(N1, voter("n2", new Zones("c", "c"), 10), N3);
    assertEquals(Optional.empty(), placement.leads(members, now));
    assertEquals(Optional.empty(), placement.leads(members, now + STEADY_MILLIS - 1));
    assertEquals(Optional.of(N3.name()), placement.leads(members, now + STEADY_MILLIS));
  }

  @Test
  void aVoterThatIsDownDrainedOrBehindIsNeverChosen() {
    assertEquals(NEVER, waitMillis(N1, N2, down("n3")));
    assertEquals(
        NEVER, waitMillis(N1, N2, member("n3", MemberStatus.Role.VOTER, N3.zones(), 0, true)));
    assertEquals(NEVER, waitMillis(N1, N2, voter("n3", N3.zones(), LAG_ENTRIES_MAX + 1)));
  }

  @Test
  void aSlowVoterIsChosenOnlyOnceItHasBeenFastForAWhile() {
    MemberHealth health =
        new MemberHealth(COMMIT_INDEX, true, "", "its disk is slow", 800, Map.of());
    RaftStatus raft = new RaftStatus("follower", SELF, 3, COMMIT_INDEX, COMMIT_INDEX, health);
    MemberStatus slow =
        new MemberStatus(
            N3.name(),
            N3.role(),
            N3.state(),
            N3.raftAddress(),
            N3.process(),
            raft,
            true,
            "",
            false);
    assertEquals(NEVER, waitMillis(N1, N2, slow));
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
  }

  @Test
  void aListenerOrAVoterWithoutAZoneIsNeverChosen() {
    assertEquals(
        NEVER, waitMillis(N1, N2, member("n3", MemberStatus.Role.LISTENER, N3.zones(), 0, false)));
    assertEquals(NEVER, waitMillis(N1, N2, voter("n3", Zones.NONE, 0)));
  }

  @Test
  void aVoterThatWouldPassLeadershipOnIsNeverChosen() {
    assertEquals(NEVER, waitMillis(N1, N2, voter("n3", new Zones("c", "a"), 0)));
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, voter("n3", new Zones("c", ""), 0)));
  }

  @Test
  void theWaitStartsOverIfTheSuccessorFallsBehind() {
    observe(20_000, N1, N2, N3);
    observe(1_000, N1, N2, voter("n3", N3.zones(), LAG_ENTRIES_MAX + 1));
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
  }

  @Test
  void aRollingRestartFinishesFirst() {
    observe(20_000, N1, N2, N3);
    observe(120_000, N1, down("n2"), N3);
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
  }

  @Test
  void aVoterThatStaysDownOnlyDelaysTheHandOver() {
    assertEquals(DEGRADED_MILLIS, waitMillis(N1, down("n2"), N3));
  }

  @Test
  void aTransferByAnOperatorIsRespectedForAWhile() {
    placement.follows(N3.name());
    placement.follows(null);
    assertEquals(TRANSFERRED_MILLIS, waitMillis(N1, N2, N3));
  }

  @Test
  void leadershipReturnsSoonAfterThePreviousLeaderRestarted() {
    placement.follows(N3.name());
    observe(5_000, N1, N2, down("n3"));
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
  }

  @Test
  void timeAsAFollowerDoesNotCount() {
    observe(20_000, N1, N2, N3);
    placement.follows(null);
    now += STEADY_MILLIS;
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
  }

  @Test
  void thePauseBetweenAttemptsDoublesUpToALimitAndResetsAfterACalmHour() {
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
    for (long minutes : new long[] {1, 2, 4, 8, 16, 32, 60, 60}) {
      assertEquals(minutes * 60_000, waitMillis(N1, N2, N3));
    }
    now += 2 * BACKOFF_MILLIS_MAX;
    assertEquals(0, waitMillis(N1, N2, N3));
    assertEquals(BACKOFF_MILLIS_MIN, waitMillis(N1, N2, N3));
  }

  @Test
  void aSuccessorThatKeepsCrashingIsTriedLessOften() {
    assertEquals(STEADY_MILLIS, waitMillis(N1, N2, N3));
    for (long minutes : new long[] {1, 2, 4}) {
      placement.follows(N3.name());
      observe(1_000, N1, N2, down("n3"));
      assertEquals(minutes * 60_000 - 1_000, waitMillis(N1, N2, N3));
    }
  }

  /** Polls every second, and returns how long it takes until a hand-over. */
  private long waitMillis(MemberStatus... members) {
    for (long start = now; now - start <= 2 * BACKOFF_MILLIS_MAX; now += 1_000) {
      if (placement.leads(List.of(members), now).isPresent()) {
        return now - start;
      }
    }
    return NEVER;
  }

  private void observe(long millis, MemberStatus... members) {
    for (long end = now + millis; now < end; now += 1_000) {
      assertEquals(Optional.empty(), placement.leads(List.of(members), now));
    }
  }

  private static MemberStatus voter(String name, Zones zones, long lag) {
    return member(name, MemberStatus.Role.VOTER, zones, lag, false);
  }

  private static MemberStatus member(
      String name, MemberStatus.Role role, Zones zones, long lag, boolean drained) {
    return new MemberStatus(
        new NodeName(name),
        role,
        MemberStatus.State.UP,
        name + ":7400",
        new ProcessStatus(
            name + ":8080",
            "1",
            1,
            new Vitals(drained, 0, 0, -1, 0, null, null, null, zones, false)),
        new RaftStatus(
            "follower", SELF, 3, COMMIT_INDEX - lag, COMMIT_INDEX - lag, MemberHealth.UNKNOWN),
        true,
        "",
        false);
  }

  private static MemberStatus down(String name) {
    return new MemberStatus(
        new NodeName(name),
        MemberStatus.Role.VOTER,
        MemberStatus.State.DOWN,
        name + ":7400",
        ProcessStatus.UNKNOWN,
        RaftStatus.UNKNOWN,
        false,
        "",
        false);
  }
}
