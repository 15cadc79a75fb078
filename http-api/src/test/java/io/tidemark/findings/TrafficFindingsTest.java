package io.tidemark.findings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tidemark.core.value.IncarnationNumber;
import io.tidemark.core.value.NodeName;
import io.tidemark.http.api.cluster.Findings.Finding;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.cluster.peer.TrafficCounts.Failures;
import io.tidemark.node.operate.ClusterObservation.IssuerStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TrafficFindingsTest {

  private final FindingList found = new FindingList(true);

  @Test
  void onlyANodeThatKeepsFailingRequestsIsNamed() {
    TrafficFindings.checkRequests(
        found,
        List.of(
            traffic("i1", null),
            traffic("i2", new Failures(3, "no_quorum")),
            traffic("i3", new Failures(12, "overloaded"))));
    assertEquals(
        List.of("i3 has been failing requests for IDs for 12 s, most recently with overloaded"),
        messages());
  }

  @Test
  void aSilentIssuerIsNamedUnlessItHasJustStartedOrWasRestarted() {
    TrafficFindings.checkIssuers(
        found,
        List.of(leased("silent", 0), leased("restarted", 0), leased("new", 59_000)),
        List.of(traffic("restarted", null)),
        60_000);
    assertEquals(List.of("Issuer silent is in contact with no voter that responds"), messages());
  }

  @Test
  void anIssuerWhoseClockIsAheadIsNamed() {
    TrafficFindings.checkIssuerClocks(
        found,
        List.of(
            clock("n1", "voter", 5_000), clock("i1", "issuer", 0), clock("i2", "issuer", 95_000)));
    assertEquals(List.of("The clock of issuer i2 is about 90 s ahead"), messages());
  }

  private static NodeTraffic clock(String name, String role, long millis) {
    return new NodeTraffic(name, role, null, new TrafficCounts(millis, 0, 0, 0L, List.of(), null));
  }

  private List<String> messages() {
    return found.toFindings().findings().stream().map(Finding::message).toList();
  }

  private static NodeTraffic traffic(String name, Failures failures) {
    return new NodeTraffic(
        name, NodeTraffic.ISSUER, 2L, new TrafficCounts(0, 0, 0, 0L, List.of(), failures));
  }

  private static IssuerStatus leased(String name, long startedMillis) {
    return new IssuerStatus(
        new NodeName(name), new IncarnationNumber(1), "", "", "", startedMillis, 300_000);
  }
}
