package io.tidemark.tools.cluster.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * In a roster, {@code 1} is the voter n1, {@code 1-} is down, {@code 1e} empty, {@code 1l} a
 * listener.
 */
final class PlanTest {

  @Test
  void aListedMemberThatIsDownIsLeftAlone() {
    assertTrue(Plan.of(target("123"), roster(1, "1 2 3-")).isReached());
  }

  @Test
  void growingAddsOneNodeAfterTheOther() {
    assertEquals("ADD n4, ADD n5", forecast(target("12345"), roster(1, "1 2 3")));
  }

  @Test
  void shrinkingMovesLeadershipFirstAndBeginsWithAVoterThatIsDown() {
    assertEquals(
        "TRANSFER_LEADER n1, REMOVE n4, REMOVE n5",
        forecast(target("123"), roster(5, "1 2 3 4- 5")));
  }

  @Test
  void aReplacementIsAddedBeforeTheOldVoterGoes() {
    assertEquals("ADD n4", text(Plan.of(target("124"), roster(1, "1 2 3"))));
    assertEquals("ADD n4, REMOVE n3", forecast(target("124"), roster(1, "1 2 3")));
  }

  @Test
  void atTheLimitOfVotersOneGoesFirst() {
    assertEquals("REMOVE n7, ADD n8", forecast(target("1234568"), roster(1, "1 2 3 4 5 6 7")));
  }

  @Test
  void oneRejoinIsCompletedBeforeTheNextBegins() {
    assertEquals(
        "REMOVE_EMPTY n2, ADD n2, REMOVE_EMPTY n4, ADD n4",
        forecast(target("12345"), roster(1, "1 2e 3 4e 5")));
  }

  @Test
  void aNodeThatIsNotRunningYetDoesNotHoldUpARejoin() {
    assertEquals("ADD n4, REMOVE_EMPTY n2", text(Plan.of(target("1234"), roster(1, "1 2e 3"))));
  }

  @Test
  void unlistedVotersStayWhileTheListedOnesHaveNoMajority() {
    Plan plan = Plan.of(target("123"), roster(1, "1 2- 3- 4 5 6 7"));
    assertEquals("", text(plan));
    assertEquals(
        List.of("n7 stays until a majority of the listed voters [n1, n2, n3] is up"),
        plan.obstacles());
  }

  @Test
  void withoutRemovalsOnlyListedNodesAreTouched() {
    WantedVoters keeping = new WantedVoters(target("123").voters(), false);
    assertEquals("REMOVE_EMPTY n3, ADD n3", forecast(keeping, roster(1, "1 2 3e 4 5e")));
  }

  @Test
  void aListedListenerIsPromotedAndAnotherOneStays() {
    assertEquals("PROMOTE n3", forecast(target("123"), roster(1, "1 2 3l 4l")));
  }

  @Test
  void anotherAddressInTheListBlocksRemovals() {
    Plan plan =
        Plan.of(WantedVoters.parse("n1=h1:7400,n2=elsewhere:7400", true), roster(1, "1 2e 3 4"));
    assertEquals("", text(plan));
    assertTrue(plan.obstacles().getFirst().contains("tidemark member move n2 elsewhere:7400"));
  }

  @Test
  void nothingBeginsWhileANodeIsCatchingUp() {
    Roster busy = new Roster("n1", 7, roster(1, "1 2 3e").members(), "n4");
    assertEquals(new Plan(List.of(), List.of("n4 is catching up")), Plan.of(target("1234"), busy));
  }

  /** Every state of five nodes, against every list. */
  @Test
  void noCandidateCostsTheMajorityOrAListedMemberWithData() {
    List<String> states = List.of("", "%d", "%d-", "%de");
    for (int code = 0; code < 1 << 8; code++) {
      StringBuilder members = new StringBuilder("1");
      for (int i = 0; i < 4; i++) {
        members.append(' ').append(states.get((code >> (2 * i)) & 3).replace("%d", "" + (i + 2)));
      }
      Roster roster = roster(1, members.toString());
      for (int set = 1; set < 1 << 5 && Roster.hasMajority(roster.voters()); set++) {
        int bits = set;
        WantedVoters target =
            target(
                IntStream.rangeClosed(1, 5)
                    .filter(n -> ((bits >> (n - 1)) & 1) == 1)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining()));
        assertSafe(target, roster);
      }
    }
  }

  private static void assertSafe(WantedVoters target, Roster roster) {
    for (Change change : Plan.of(target, roster).candidates()) {
      Supplier<String> where = () -> change + " in " + roster + " for " + target;
      assertTrue(Roster.hasMajority(roster.after(change).voters()), where);
      if (target.lists(change.node()) && roster.after(change).member(change.node()).isEmpty()) {
        assertEquals(Roster.State.EMPTY, roster.member(change.node()).orElseThrow().state(), where);
      }
    }
    Plan forecast = Plan.forecast(target, roster);
    Roster end = roster;
    for (Change change : forecast.candidates()) {
      end = end.after(change);
    }
    Set<String> voters = end.voters().stream().map(Roster.Entry::name).collect(Collectors.toSet());
    assertEquals(forecast.obstacles().isEmpty(), voters.equals(target.voters().keySet()));
  }

  private static String forecast(WantedVoters target, Roster roster) {
    Plan plan = Plan.forecast(target, roster);
    assertEquals(List.of(), plan.obstacles());
    return text(plan);
  }

  private static String text(Plan plan) {
    return plan.candidates().stream()
        .map(change -> change.action() + " " + change.node())
        .collect(Collectors.joining(", "));
  }

  private static WantedVoters target(String digits) {
    return WantedVoters.parse(
        digits
            .chars()
            .mapToObj(n -> "n%c=h%c:7400".formatted(n, n))
            .collect(Collectors.joining(",")),
        true);
  }

  private static Roster roster(int leader, String members) {
    return new Roster(
        "n" + leader,
        7,
        Arrays.stream(members.split(" +", -1))
            .filter(word -> !word.isEmpty())
            .map(PlanTest::entry)
            .toList(),
        null);
  }

  private static Roster.Entry entry(String word) {
    Roster.State state =
        switch (word.substring(1)) {
          case "-" -> Roster.State.DOWN;
          case "e" -> Roster.State.EMPTY;
          default -> Roster.State.UP;
        };
    return new Roster.Entry(
        "n" + word.charAt(0), "h" + word.charAt(0) + ":7400", !word.endsWith("l"), state);
  }
}
