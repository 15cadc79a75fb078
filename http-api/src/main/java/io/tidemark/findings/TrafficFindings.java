package io.tidemark.findings;

import io.tidemark.http.api.cluster.Findings.Severity;
import io.tidemark.node.cluster.peer.NodeTraffic;
import io.tidemark.node.cluster.peer.TrafficCounts;
import io.tidemark.node.operate.ClusterObservation.IssuerStatus;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the members and issuers that fail their clients, even if no other check knows why. */
final class TrafficFindings {

  /** Longer than a change of leader takes. */
  private static final long FAILING_SECONDS = 7;

  /** How long after its registration an issuer must report to a voter. */
  private static final long START_MILLIS = 10_000;

  private static final long AHEAD_MILLIS_MAX = 10_000;

  private TrafficFindings() {}

  static void checkRequests(FindingList found, List<NodeTraffic> nodes) {
    for (NodeTraffic node : nodes) {
      TrafficCounts.Failures failures = node.counts().failures();
      if (failures != null && failures.seconds() >= FAILING_SECONDS) {
        found.add(
            Severity.WARNING,
            "requests",
            node.name(),
            "%s has been failing requests for IDs for %d s, most recently with %s"
                .formatted(node.name(), failures.seconds(), failures.code()),
            "If no other finding explains it, read its log");
      }
    }
    found.otherwiseOk("requests", "No node that responds keeps failing requests for IDs");
  }

  /** An issuer's report is seconds old, so only a clock that is far ahead is certainly wrong. */
  static void checkIssuerClocks(FindingList found, List<NodeTraffic> nodes) {
    long[] voters =
        nodes.stream()
            .filter(node -> node.role().equals("voter"))
            .mapToLong(node -> node.counts().clockMillis())
            .sorted()
            .toArray();
    if (voters.length == 0) {
      return;
    }
    for (NodeTraffic node : nodes) {
      long aheadMillis = node.counts().clockMillis() - voters[voters.length / 2];
      if (node.role().equals(NodeTraffic.ISSUER) && aheadMillis > AHEAD_MILLIS_MAX) {
        found.withdrawOk("clock");
        found.add(
            Severity.WARNING,
            Condition.CLOCK_OFF,
            node.name(),
            "The clock of issuer %s is about %d s ahead"
                .formatted(node.name(), aheadMillis / 1_000),
            "Check its time synchronisation");
      }
    }
  }

  /** Compares names, because the lease of a restarted issuer's former process lasts for minutes. */
  static void checkIssuers(
      FindingList found, List<IssuerStatus> leased, List<NodeTraffic> nodes, long nowMillis) {
    if (leased.isEmpty()) {
      return;
    }
    Set<String> reporting = nodes.stream().map(NodeTraffic::name).collect(Collectors.toSet());
    leased.stream()
        .filter(issuer -> nowMillis - issuer.startedMillis() >= START_MILLIS)
        .map(issuer -> issuer.name().value())
        .distinct()
        .filter(name -> !reporting.contains(name))
        .forEach(name ->
            found.add(
                Severity.WARNING,
                "issuers",
                name,
                "Issuer %s is in contact with no voter that responds".formatted(name),
                "Start it, or check its network. If it is gone for good, its lease expires"
                    + " within five minutes"));
    found.otherwiseOk("issuers", "Every issuer is in contact with a voter");
  }
}
