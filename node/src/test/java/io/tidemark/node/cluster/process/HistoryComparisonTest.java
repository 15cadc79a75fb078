package io.tidemark.node.cluster.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.core.fault.Fault;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.HistoryReport;
import io.tidemark.node.cluster.peer.HistoryReport.Sample;
import io.tidemark.node.cluster.peer.HistoryReport.Totals;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.node.cluster.peer.MemberStatus;
import io.tidemark.node.cluster.peer.MemberStatus.ProcessStatus;
import io.tidemark.node.cluster.peer.MemberStatus.RaftStatus;
import io.tidemark.node.cluster.peer.MemberStatus.Role;
import io.tidemark.node.cluster.peer.Vitals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class HistoryComparisonTest {

  private final List<Fault> halts = new ArrayList<>();
  private final List<Long> agreed = new ArrayList<>();
  private final HistoryComparison comparison =
      new HistoryComparison(new NodeName("n1"), new Own(), halts::add);

  @Test
  void equalHistoriesAreNotReported() {
    compare(voter(1, at(32, 7)), voter(2, at(32, 7)), voter(3, at(32, 7)));

    assertRunningAndDiffersFrom();
  }

  @Test
  void aNodeThatDiffersFromAMajorityHalts() {
    compare(voter(1, at(32, 8)), voter(2, at(32, 7)), voter(3, at(32, 7)));

    assertEquals(1, halts.size());
    assertEquals(Fault.Cause.STATE_BROKEN, halts.getFirst().cause());
    String detail = halts.getFirst().detail();
    assertTrue(detail.contains("[n2, n3] at log index 32 (refs has 5 rows"), detail);
  }

  @Test
  void aCorruptPeerIsReportedUntilItAgreesOrIsRemoved() {
    compare(voter(1, at(32, 7)), voter(2, at(32, 8)), voter(3, at(32, 7)));
    assertRunningAndDiffersFrom("n2");

    compare(voter(1, at(48, 9)), withoutReport(2), voter(3, at(48, 9)));
    assertRunningAndDiffersFrom("n2");

    compare(voter(1, at(64, 9)), voter(2, at(64, 9)), voter(3, at(64, 1)));
    assertRunningAndDiffersFrom("n3");

    compare(voter(1, at(64, 9)), voter(2, at(64, 9)));
    assertRunningAndDiffersFrom();
  }

  @Test
  void noNodeHaltsWithoutAMajorityThatAgrees() {
    compare(voter(1, at(32, 7)), voter(2, at(32, 8)), voter(3, at(32, 9)));
    assertRunningAndDiffersFrom("n2", "n3");

    compare(voter(1, at(32, 7)), voter(2, at(32, 8)));
    assertRunningAndDiffersFrom("n2");

    compare(
        voter(1, at(32, 7)),
        voter(2, at(32, 8)),
        voter(3, at(32, 8)),
        withoutReport(4),
        withoutReport(5));
    assertRunningAndDiffersFrom("n2", "n3");
  }

  @Test
  void aCopyOfADamagedLeaderDoesNotOutvoteTheHealthyVoter() {
    MemberStatus copy =
        member(3, Role.VOTER, new HistoryReport(List.of(at(32, 8)), List.of(), true));

    compare(voter(1, at(32, 7)), voter(2, at(32, 8)), copy);

    assertRunningAndDiffersFrom("n2", "n3");
  }

  @Test
  void onlyTheAgreementOfAllVotersConfirmsAState() {
    compare(voter(1, at(32, 7)), voter(2, at(32, 7)), withoutReport(3));
    compare(voter(1, at(32, 7)), voter(2, at(32, 7)), voter(3, at(32, 8)));
    compare(voter(1, at(48, 7)), voter(2, at(48, 7)), voter(3, at(48, 7)), listener(4));

    assertEquals(List.of(48L), agreed);
  }

  @Test
  void listenersDoNotCountTowardsAMajorityButHalt() {
    compare(voter(1, at(32, 7)), listener(2, at(32, 8)), listener(3, at(32, 8)));
    assertRunningAndDiffersFrom("n2", "n3");

    compare(listener(1, at(32, 7)), voter(2, at(32, 8)));
    assertEquals(1, halts.size());
  }

  @Test
  void onlyEqualIndexesAreCompared() {
    compare(
        voter(1, at(272, 1), at(256, 7)), voter(2, at(288, 2), at(256, 7)), voter(3, at(16, 3)));
    assertRunningAndDiffersFrom();

    compare(
        voter(1, at(272, 1), at(256, 8)), voter(2, at(288, 2), at(256, 7)), voter(3, at(256, 7)));
    assertEquals(1, halts.size());
  }

  @Test
  void tablesThatOnlyAnotherVersionReportsAreIgnored() {
    Sample later = new Sample(32, Map.of("refs", new Totals(5, 7), "notes", new Totals(1, 1)));

    compare(voter(1, at(32, 7)), voter(2, later), voter(3, later));
    compare(voter(1, later), voter(2, at(32, 7)), voter(3, at(32, 7)));

    assertRunningAndDiffersFrom();
  }

  private final class Own implements HistoryComparison.OwnState {
    @Override
    public List<Sample> samples() {
      return List.of();
    }

    @Override
    public boolean isCopy() {
      return false;
    }

    @Override
    public void allAgreedAt(long index) {
      agreed.add(index);
    }
  }

  private void compare(MemberStatus... members) {
    comparison.compare(List.of(members));
  }

  private void assertRunningAndDiffersFrom(String... members) {
    assertEquals(List.of(), halts);
    assertEquals(List.of(members), comparison.report().differsFrom());
  }

  private static Sample at(long index, long hash) {
    return new Sample(index, Map.of("refs", new Totals(5, hash)));
  }

  private static MemberStatus voter(int number, Sample... samples) {
    return member(number, Role.VOTER, new HistoryReport(List.of(samples), List.of(), false));
  }

  private static MemberStatus listener(int number, Sample... samples) {
    return member(number, Role.LISTENER, new HistoryReport(List.of(samples), List.of(), false));
  }

  private static MemberStatus withoutReport(int number) {
    return member(number, Role.VOTER, null);
  }

  private static MemberStatus member(int number, Role role, HistoryReport report) {
    Vitals vitals = new Vitals(false, 0, 0, -1, 0, null, report, null, null, false, null);
    return new MemberStatus(
        new NodeName("n" + number),
        role,
        MemberStatus.State.UP,
        "h:1",
        new ProcessStatus(null, "v", 1, vitals),
        new RaftStatus(null, null, 1, 1, 1, MemberHealth.UNKNOWN),
        true,
        "",
        false);
  }
}
