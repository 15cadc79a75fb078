package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The monitor's records in a history. Times are milliseconds since its start. */
public final class Observations {
  /** A node's readiness, and its responses to a plain and a durable request. */
  public static final String PROBE = "monitor-probe";

  /** The findings of one node that are not OK. */
  public static final String FINDINGS = "monitor-findings";

  /** The leader and term that a node knows. */
  public static final String LEADER = "monitor-leader";

  /** The statuses of a node's liveness check and metrics. */
  public static final String SCRAPE = "monitor-scrape";

  private static final Set<String> CLUSTER_WIDE_CHECKS = Set.of("quorum", "archive");

  /** These warn of future trouble, so they explain no failure. */
  private static final Set<String> ADVISORY_CHECKS = Set.of("certificates", "peers");

  private final Map<String, List<Probe>> probes = new TreeMap<>();
  private final List<Report> reports = new ArrayList<>();
  private final List<Scrape> scrapes = new ArrayList<>();

  /** Three simultaneous requests to a node. A status is 0 if there was no response. */
  record Probe(
      double sent,
      double done,
      boolean ready,
      int plainStatus,
      int durableStatus,
      long durableMillis) {

    boolean failsPlain() {
      return plainStatus != 200;
    }

    boolean failsDurable() {
      return durableStatus != 200;
    }
  }

  /**
   * The checks that name each node in one response, and whether a finding concerns the whole
   * cluster.
   */
  record Report(double sent, double done, Map<String, Set<String>> named, boolean clusterWide) {

    /** Returns whether this check names a node; any check if it is empty. */
    boolean names(String node, String check) {
      Set<String> checks = named.get(node);
      return checks != null && (check.isEmpty() || checks.contains(check));
    }
  }

  record Scrape(String node, double sent, double done, boolean served) {}

  Observations() {}

  void observe(Operation operation) {
    JsonNode value = operation.value();
    double done = operation.millis();
    double sent = done - value.path("millis").asLong();
    if (operation.f().equals(PROBE)) {
      probes
          .computeIfAbsent(String.valueOf(operation.node()), _ -> new ArrayList<>())
          .add(
              new Probe(
                  sent,
                  done,
                  value.path("ready").asBoolean(),
                  value.path("plain").asInt(),
                  value.path("durable").asInt(),
                  value.path("durable_millis").asLong()));
    } else if (operation.f().equals(FINDINGS)) {
      boolean clusterWide = false;
      for (JsonNode finding : value.path("findings")) {
        clusterWide |=
            !finding.hasNonNull("node")
                && CLUSTER_WIDE_CHECKS.contains(finding.path("check").asString());
      }
      reports.add(new Report(sent, done, checksByNode(value), clusterWide));
    } else if (operation.f().equals(SCRAPE)) {
      boolean served =
          value.path("liveness").asInt() == 200 && value.path("metrics").asInt() == 200;
      scrapes.add(new Scrape(String.valueOf(operation.node()), sent, done, served));
    }
  }

  /**
   * Returns the nodes whose failure the findings of a response could explain, with their checks.
   */
  public static Map<String, Set<String>> checksByNode(JsonNode response) {
    Map<String, Set<String>> named = new TreeMap<>();
    for (JsonNode finding : response.path("findings")) {
      String check = finding.path("check").asString();
      if (finding.hasNonNull("node")
          && !finding.path("severity").asString().equals("ok")
          && !ADVISORY_CHECKS.contains(check)
          && !isAboutDiskSpace(finding)) {
        named.computeIfAbsent(finding.path("node").asString(), _ -> new HashSet<>()).add(check);
      }
    }
    return named;
  }

  /** On a test machine with a nearly full disk, such findings name every node all the time. */
  private static boolean isAboutDiskSpace(JsonNode finding) {
    return finding.path("message").asString().endsWith("% full");
  }

  Set<String> nodes() {
    return probes.keySet();
  }

  /** Returns a node's probes in the order in which they were sent. */
  List<Probe> probes(String node) {
    return probes.getOrDefault(node, List.of()).stream()
        .sorted(Comparator.comparingDouble(Probe::sent))
        .toList();
  }

  /** Returns the scrapes of a node that began and ended between two times. */
  List<Scrape> scrapes(String node, double from, double to) {
    return scrapes.stream()
        .filter(
            scrape -> scrape.node().equals(node) && scrape.sent() >= from && scrape.done() <= to)
        .toList();
  }

  /** Returns the reports that were requested and received between two times. */
  Stream<Report> reports(double from, double to) {
    return reports.stream().filter(report -> report.sent() >= from && report.done() <= to);
  }

  /** Returns the reports that were in flight at any moment between two times. */
  Stream<Report> reportsOverlapping(double from, double to) {
    return reports.stream().filter(report -> report.done() >= from && report.sent() <= to);
  }
}
