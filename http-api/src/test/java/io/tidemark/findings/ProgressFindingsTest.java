package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ProgressFindingsTest {

  private static final MemberHealth HEALTHY = late(Map.of());
  private static final MemberHealth STALLED =
      new MemberHealth(1, true, "its disk hangs", "", 0, Map.of(), Map.of(), "", 0, "", 0);
  private static final MemberHealth SLOW =
      new MemberHealth(1, true, "", "its disk is slow", 800, Map.of(), Map.of(), "", 0, "", 0);

  @Test
  void membersOfAnEarlierVersionRaiseNoFinding() {
    assertEquals(List.of(), findings(HEALTHY, MemberHealth.UNKNOWN, MemberHealth.UNKNOWN));
  }

  @Test
  void aSickFollowerIsAWarningAndAStalledLeaderIsCritical() {
    assertEquals(
        List.of("critical progress n1", "warning progress n2", "warning progress n3"),
        findings(STALLED, STALLED, SLOW));
  }

  @Test
  void aLateVoterIsNamedOnceHoweverManyCandidatesWaitedForIt() {
    MemberHealth waited = HEALTHY.withLateVoters(Set.of("n2"));
    assertEquals(List.of("warning progress n2"), findings(waited, HEALTHY, waited));
  }

  @Test
  void aStalledLeaderThatWasReplacedIsOnlyAWarning() {
    assertEquals(
        List.of("warning progress n1"),
        findings(List.of(member("n1", "leader", 1, STALLED), member("n2", "leader", 2, HEALTHY))));
  }

  @Test
  void theMemberThatLosesPacketsIsNamedAndItsPeersAreNot() {
    assertEquals(
        List.of("warning network n1"),
        findings(
            late(Map.of("n2", 6, "n3", 4)), late(Map.of("n1", 5, "n3", 1)), late(Map.of("n1", 7))));
  }

  @Test
  void oneBadLinkIsAttributedToNeitherEnd() {
    assertEquals(
        List.of("warning network null"),
        findings(late(Map.of("n2", 6)), late(Map.of("n1", 5)), HEALTHY));
  }

  @Test
  void lateResponsesOnAllLinksAreReportedOnlyIfTheyAreMany() {
    MemberHealth few = late(Map.of("n1", 3, "n2", 3, "n3", 3));
    MemberHealth many = late(Map.of("n1", 8, "n2", 8, "n3", 8));
    assertEquals(List.of(), findings(few, few, few));
    assertEquals(3, findings(many, many, many).size());
  }

  @Test
  void aLeaderThatNobodyCanConnectToIsNamedAndItsFollowersAreNot() {
    MemberHealth follower = linked(Map.of("n1", LinkState.DOWN), "");
    assertEquals(
        List.of("warning network n1"),
        findings(linked(Map.of("n2", LinkState.WORKS), ""), follower, follower));
  }

  @Test
  void theMemberWhoseLargePacketsAreLostIsNamed() {
    MemberHealth sick =
        linked(
            Map.of("n1", LinkState.LOSES_LARGE_PACKETS, "n3", LinkState.LOSES_LARGE_PACKETS), "");
    MemberHealth other = linked(Map.of("n2", LinkState.WORKS), "");
    assertEquals(List.of("warning network n2"), findings(other, sick, other));
  }

  @Test
  void aMemberThatIsNotRunningIsNoFaultOfTheNetwork() {
    MemberHealth survivor = linked(Map.of("n3", LinkState.DOWN), "");
    assertEquals(List.of(), findings(survivor, survivor, MemberHealth.UNKNOWN));
  }

  @Test
  void aFormerLeaderThatGaveWayIsNamed() {
    assertEquals(
        List.of("warning network n2"),
        findings(HEALTHY, linked(Map.of("n1", LinkState.WORKS), "it lost entries"), HEALTHY));
  }

  @Test
  void aSnapshotThatHangsIsReportedAfterFifteenSeconds() {
    assertEquals(
        List.of("warning progress n3"),
        findings(HEALTHY, snapshotStalled(14_900), snapshotStalled(15_000)));
  }

  private static MemberHealth snapshotStalled(long millis) {
    return new MemberHealth(1, true, "", "", 0, Map.of(), Map.of(), "", millis, "", 0);
  }

  private static MemberHealth linked(Map<String, LinkState> links, String gaveWay) {
    return new MemberHealth(1, true, "", "", 0, Map.of(), links, gaveWay, 0, "", 0);
  }

  private static MemberHealth late(Map<String, Integer> responses) {
    return new MemberHealth(1, true, "", "", 0, responses, Map.of(), "", 0, "", 0);
  }

  private static List<String> findings(
      MemberHealth leader, MemberHealth second, MemberHealth third) {
    return findings(
        List.of(
            member("n1", "leader", 1, leader),
            member("n2", "follower", 1, second),
            member("n3", "follower", 1, third)));
  }

  private static List<String> findings(List<MemberStatus> members) {
    FindingList found = new FindingList(true);
    ProgressFindings.add(found, members);
    return found.toFindings().findings().stream()
        .filter(each -> !each.severity().equals("ok"))
        .map(each -> "%s %s %s".formatted(each.severity(), each.check(), each.node()))
        .toList();
  }

  private static MemberStatus member(String name, String role, long term, MemberHealth health) {
    return new MemberStatus(
        new NodeName(name),
        MemberStatus.Role.VOTER,
        MemberStatus.State.UP,
        name + ":7400",
        MemberStatus.ProcessStatus.UNKNOWN,
        new MemberStatus.RaftStatus(role, null, term, 1, 1, health),
        !health.stalled(),
        health.stall(),
        false);
  }
}
