package io.tidemark.replica.ratis;

import static io.tidemark.replica.ratis.ElectionRounds.USUAL_WAIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.replica.ratis.ElectionRounds.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The candidate is n1. Each round takes a second. */
final class ElectionRoundsTest {

  private static final long TIMEOUT = 1_200;

  private enum Voter {
    GRANTS,
    REFUSES,
    SILENT,
    DOWN
  }

  private final List<String> logged = new ArrayList<>();
  private final ElectionRounds rounds = new ElectionRounds(TIMEOUT, logged::add);
  private long term = 1;
  private long nowMillis;

  @Test
  void aLateVoterLengthensEachVoteUpToALimit() {
    List<Long> waits = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      waits.add(missVote());
    }
    assertEquals(List.of(USUAL_WAIT, 6_000L, 12_000L, 12_000L, 12_000L), waits);
    assertEquals(
        List.of(
            "round 1 of the election failed: n2 did not respond in time, n3 could not be asked"
                + " (Connection refused); the next vote waits up to 6000 ms",
            "round 2 of the election failed: n2 did not respond in time, n3 could not be asked"
                + " (Connection refused); the next vote waits up to 12000 ms"),
        logged);
  }

  @Test
  void neitherAPreVoteNorAVoterThatMissedItGetsTheLongerWait() {
    missVote();
    assertEquals(List.of(USUAL_WAIT, USUAL_WAIT), preVote(Voter.GRANTS, Voter.SILENT));
    assertEquals(List.of(6_000L, TIMEOUT), vote(Voter.GRANTS, Voter.SILENT));
  }

  @Test
  void theElectionsThreadMayBeginTheVoteBeforeOrAfterItsRequests() {
    missVote();
    preVote(Voter.GRANTS, Voter.SILENT);
    assertEquals(6_000, rounds.beginVote(term + 1, nowMillis));
    assertEquals(List.of(6_000L, TIMEOUT), vote(Voter.SILENT, Voter.SILENT));
    assertEquals(6_000, rounds.beginVote(term, nowMillis));
  }

  @Test
  void aLeaderRestoresTheUsualWait() {
    missVote();
    missVote();
    rounds.leaderKnown();
    assertEquals(Set.of(), rounds.lateVoters(nowMillis));
    assertEquals(USUAL_WAIT, missVote());
  }

  @Test
  void aVoterThatAWonRoundDidNotNeedIsNotLate() {
    preVote(Voter.GRANTS, Voter.GRANTS);
    term++;
    ask("n2", Voter.GRANTS, false);
    rounds.leaderKnown();
    ask("n3", Voter.SILENT, false);
    assertEquals(USUAL_WAIT, missVote());
    assertEquals(List.of(), logged);
  }

  @Test
  void aSplitVoteOrARefusedPreVoteBesideASilentVoterChangesNothing() {
    preVote(Voter.REFUSES, Voter.SILENT);
    preVote(Voter.GRANTS, Voter.SILENT);
    vote(Voter.REFUSES, Voter.SILENT);
    assertEquals(USUAL_WAIT, missVote());
    assertEquals(Set.of(), rounds.lateVoters(nowMillis));
    assertEquals(List.of(), logged);
  }

  @Test
  void aVoterThatDiesAfterThePreVoteIsNotLate() {
    preVote(Voter.GRANTS, Voter.DOWN);
    vote(Voter.DOWN, Voter.DOWN);
    assertEquals(USUAL_WAIT, missVote());
  }

  @Test
  void tenMinutesWithoutAMajorityLengthenNothingAndLogALineAMinute() {
    for (int i = 0; i < 600; i++) {
      preVote(Voter.SILENT, Voter.DOWN);
    }
    assertEquals(USUAL_WAIT, missVote());
    assertEquals(10, logged.size());
    assertEquals(
        "round 4 of the election failed: n2 did not respond in time, n3 could not be asked"
            + " (Connection refused)",
        logged.getFirst());
  }

  @Test
  void afterATransferAnyVoterCanBeLate() {
    preVote(Voter.REFUSES, Voter.REFUSES);
    rounds.leaderKnown();
    assertEquals(USUAL_WAIT, vote(Voter.SILENT, Voter.DOWN).getFirst());
    assertEquals(6_000, vote(Voter.SILENT, Voter.DOWN).getFirst());
    assertEquals(Set.of("n2"), rounds.lateVoters(nowMillis));
  }

  @Test
  void aRequestOfAnEarlierRoundChangesNothing() {
    missVote();
    preVote(Voter.GRANTS, Voter.DOWN);
    Request stale = new Request("n2", term, false);
    assertEquals(USUAL_WAIT, rounds.send(stale, nowMillis));
    rounds.failed(stale, "cancelled");
    assertEquals(6_000, vote(Voter.GRANTS, Voter.DOWN).getFirst());
  }

  @Test
  void aVoterWhoseVoteTookLongStaysLateForAMinuteOrUntilItVotesInTime() {
    Request request = new Request("n2", term, false);
    rounds.responded(request, true, 0, 1_300);
    rounds.leaderKnown();
    assertEquals(Set.of("n2"), rounds.lateVoters(61_299));
    assertEquals(Set.of(), rounds.lateVoters(61_300));

    rounds.responded(request, true, 70_000, 71_300);
    rounds.responded(request, true, 72_000, 73_200);
    assertEquals(Set.of(), rounds.lateVoters(73_200));
  }

  /** Lets n2 grant a pre-vote and miss the vote. Returns how long the vote waited for it. */
  private long missVote() {
    preVote(Voter.GRANTS, Voter.DOWN);
    return vote(Voter.SILENT, Voter.DOWN).getFirst();
  }

  private List<Long> preVote(Voter n2, Voter n3) {
    nowMillis += 1_000;
    return List.of(ask("n2", n2, true), ask("n3", n3, true));
  }

  private List<Long> vote(Voter n2, Voter n3) {
    nowMillis += 1_000;
    term++;
    return List.of(ask("n2", n2, false), ask("n3", n3, false));
  }

  private long ask(String name, Voter voter, boolean preVote) {
    Request request = new Request(name, term, preVote);
    long waitMillis = rounds.send(request, nowMillis);
    switch (voter) {
      case GRANTS, REFUSES ->
          rounds.responded(request, voter == Voter.GRANTS, nowMillis, nowMillis);
      case DOWN -> rounds.failed(request, "Connection refused");
      case SILENT -> {}
    }
    return waitMillis;
  }
}
