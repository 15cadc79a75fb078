package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.checker.Observations.Probe;
import io.tidemark.jepsen.checker.Observations.Report;
import io.tidemark.jepsen.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Checks that monitoring tells the truth.
 *
 * <ol>
 *   <li>Once a node has failed all plain or all durable requests for 15 s, and for as long as that
 *       lasts, some voter's findings name the node or a cause that concerns the whole cluster.
 *       Nothing is required while no voter responds.
 *   <li>A node that fails both kinds of request doesn't stay ready.
 * </ol>
 */
public final class Monitoring implements Checker {
  private static final long UNREPORTED_MILLIS_MAX = 15_000;
  private static final long FALSELY_READY_MILLIS_MAX = 5_000;

  /** Voters are polled at different moments, and only one of them may know the cause. */
  private static final long POLLING_MILLIS = 4_000;

  private final Observations observed = new Observations();
  private final Verdict.Findings findings = new Verdict.Findings("monitoring");
  private long longOutages;

  @Override
  public String name() {
    return "monitoring";
  }

  @Override
  public void observe(Operation operation) {
    observed.observe(operation);
  }

  @Override
  public Verdict verdict() {
    for (String node : observed.nodes()) {
      streaks(node, Probe::failsPlain).forEach(outage -> checkReported(node, "plain", outage));
      streaks(node, Probe::failsDurable).forEach(outage -> checkReported(node, "durable", outage));
      checkReadiness(node);
    }
    findings.figure("long_outages", longOutages);
    if (observed.nodes().isEmpty()) {
      findings.unknown("no node was probed");
    }
    return findings.verdict();
  }

  private void checkReported(String node, String kind, List<Probe> outage) {
    double from = outage.getFirst().sent();
    double to = outage.getLast().sent();
    if (to - from <= UNREPORTED_MILLIS_MAX) {
      return;
    }
    longOutages++;
    observed
        .reports(from + UNREPORTED_MILLIS_MAX, to)
        .filter(report -> !isExplainedAround(report, node))
        .findFirst()
        .ifPresent(report ->
            findings.violation(
                "%s failed %s requests from %.0f s to %.0f s, but no finding said so at %.0f s"
                    .formatted(node, kind, from / 1e3, to / 1e3, report.done() / 1e3)));
  }

  private boolean isExplainedAround(Report report, String node) {
    return observed
        .reportsOverlapping(report.sent() - POLLING_MILLIS, report.done() + POLLING_MILLIS)
        .anyMatch(other -> other.clusterWide() || other.named().containsKey(node));
  }

  private void checkReadiness(String node) {
    for (List<Probe> streak :
        streaks(node, probe -> probe.ready() && probe.failsPlain() && probe.failsDurable())) {
      // From the first response, because a node that was paused responds to old probes all at once.
      double from = streak.getFirst().done();
      double to = streak.getLast().sent();
      if (to - from > FALSELY_READY_MILLIS_MAX) {
        findings.violation(
            "%s served nothing from %.0f s to %.0f s, but was ready"
                .formatted(node, from / 1e3, to / 1e3));
      }
    }
  }

  /** Returns the unbroken series of a node's probes that meet a condition. */
  private List<List<Probe>> streaks(String node, Predicate<Probe> condition) {
    List<List<Probe>> streaks = new ArrayList<>();
    List<Probe> probes = observed.probes(node);
    int start = 0;
    for (int i = 0; i <= probes.size(); i++) {
      if (i == probes.size() || !condition.test(probes.get(i))) {
        if (i > start) {
          streaks.add(probes.subList(start, i));
        }
        start = i + 1;
      }
    }
    return streaks;
  }
}
