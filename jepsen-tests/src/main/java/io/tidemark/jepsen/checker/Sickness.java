package io.tidemark.jepsen.checker;

import io.tidemark.jepsen.checker.Observations.Probe;
import io.tidemark.jepsen.history.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that a node which half works doesn't take the others down. The bounds here hold on a busy
 * machine too; the release runs put tighter ones on the figures.
 */
public final class Sickness implements Checker {
  /** A fault's detail: whether there must be no election. Only faults that have it are checked. */
  public static final String LEADER_STAYS = "leader_stays";

  /** A fault's detail: whether a finding must name the victim. */
  public static final String NAMED = "named";

  /** A fault's detail: the check of that finding; any if it is empty. */
  public static final String CHECK = "check";

  /** A fault's detail: whether the victim must serve its liveness check and its metrics. */
  public static final String RESPONDS = "responds";

  /** A fault's detail: whether the victim must stay ready, and serve every plain ID. */
  public static final String STAYS_READY = "stays_ready";

  /** A fault's detail: whether the victim is a slow leader, which must hand over. */
  public static final String SPEEDS_UP = "speeds_up";

  /** A fault's detail: the one victim that the finding must name; all of them if it is absent. */
  public static final String CULPRIT = "culprit";

  /** A fault's detail: a victim that must serve refs like a healthy node. */
  public static final String SERVES_REFS = "serves_refs";

  /** A fault's detail: the node that must lead when the fault ends. */
  public static final String LEADS = "leads";

  /** A fault's detail: whether it stops or drains its victims, which then refuse IDs at once. */
  public static final String STOPS = "stops";

  private static final long DEGRADED_MILLIS_MAX = 20_000;
  private static final long HAND_OVER_EVERY_MILLIS = 300_000;
  private static final int ELECTIONS_MAX = 2;

  /** Latency is unusual if its median over some probes exceeds that before the fault by this. */
  private static final long SLOWER_MILLIS = 300;

  private static final int MEDIAN_PROBES = 7;

  private final Observations observed = new Observations();
  private final Verdict.Findings findings = new Verdict.Findings("sickness");
  private final List<Episode> episodes = new ArrayList<>();
  private final Map<String, Double> handedOver = new HashMap<>();
  private final Map<String, Double> worst = new HashMap<>();
  private @Nullable Episode current;
  private String leader = "";
  private long term;
  private long firstTerm;

  /** Whether the term was read after the latest fault. */
  private boolean termIsCurrent;

  /** One fault. */
  private static final class Episode {
    final JsonNode details;
    final String name;
    final List<String> victims = new ArrayList<>();
    final double from;
    double to = Double.POSITIVE_INFINITY;
    String lastLeader = "";

    /** The winners of the elections from the injection until the recovery. */
    final List<String> elected = new ArrayList<>();

    Episode(Operation injected) {
      details = injected.value();
      name = details.path("name").asString();
      from = injected.millis();
      details.path("nodes").forEach(node -> victims.add(node.asString()));
    }

    boolean requires(String detail) {
      return details.path(detail).asBoolean();
    }
  }

  @Override
  public String name() {
    return "sickness";
  }

  @Override
  public void observe(Operation operation) {
    observed.observe(operation);
    JsonNode value = operation.value();
    switch (operation.f()) {
      case "wounded" -> {
        if (value.has(LEADER_STAYS) && value.path("struck").asBoolean(true)) {
          current = new Episode(operation);
        }
      }
      case "healed" -> {
        if (current != null) {
          current.to = operation.millis();
          current.lastLeader = leader;
          episodes.add(current);
        }
      }
      case "recovered", "lost" -> {
        current = null;
        termIsCurrent = false;
      }
      case Observations.LEADER ->
          observeLeader(value.path("leader").asString(), value.path("term").asLong());
      default -> {}
    }
  }

  private void observeLeader(String named, long itsTerm) {
    if (current != null && term > 0 && itsTerm > term) {
      current.elected.add(named);
    }
    if (itsTerm > term) {
      leader = named;
    }
    term = Math.max(term, itsTerm);
    firstTerm = firstTerm == 0 ? term : firstTerm;
    termIsCurrent = true;
  }

  @Override
  public Verdict verdict() {
    for (Episode episode : episodes) {
      checkElections(episode);
      checkNamed(episode);
      boolean speedsUp = episode.requires(SPEEDS_UP) && takeHandOver(episode);
      for (String node : observed.nodes()) {
        if (episode.victims.contains(node)) {
          checkUnreadyFirst(episode, node);
          checkResponds(episode, node);
          checkStaysReady(episode, node);
          if (node.equals(episode.details.path(SERVES_REFS).asString())) {
            checkServesRefs(episode, node);
          }
        } else {
          checkServes(episode, node);
          if (speedsUp) {
            checkLatency(episode, node);
          }
        }
      }
    }
    worst.forEach(findings::figure);
    if (termIsCurrent) {
      findings.figure("new_terms", term - firstTerm);
    }
    return findings.verdict();
  }

  /** Returns whether the victim may hand over for slowness, which it does once in five minutes. */
  private boolean takeHandOver(Episode episode) {
    Double last = handedOver.get(episode.victims.getFirst());
    if (!episode.elected.isEmpty()) {
      handedOver.put(episode.victims.getFirst(), episode.from + DEGRADED_MILLIS_MAX);
    }
    return last == null || episode.from - last > HAND_OVER_EVERY_MILLIS;
  }

  private void checkElections(Episode episode) {
    figure(episode, "elections", episode.elected.size());
    if (episode.elected.size() > (episode.requires(LEADER_STAYS) ? 0 : ELECTIONS_MAX)) {
      violation(episode, "leadership moved to " + String.join(", then ", episode.elected));
    }
    String required = episode.details.path(LEADS).asString();
    if (!required.isEmpty() && !required.equals(episode.lastLeader)) {
      violation(episode, "%s led in the end, and not %s".formatted(episode.lastLeader, required));
    }
  }

  private void checkNamed(Episode episode) {
    String check = episode.details.path(CHECK).asString();
    String culprit = episode.details.path(CULPRIT).asString();
    List<String> nodes = culprit.isEmpty() ? episode.victims : List.of(culprit);
    Optional<Observations.Report> first =
        observed
            .reports(episode.from, episode.to)
            .filter(report -> nodes.stream().allMatch(node -> report.names(node, check)))
            .findFirst();
    if (first.isPresent()) {
      figure(episode, "named_ms", first.get().done() - episode.from);
    } else if (episode.requires(NAMED)) {
      String finding = (check + " finding").strip();
      violation(episode, "no %s named %s".formatted(finding, String.join(", ", nodes)));
    }
  }

  private void checkResponds(Episode episode, String node) {
    List<Observations.Scrape> scrapes = observed.scrapes(node, episode.from, episode.to);
    if (episode.requires(RESPONDS)
        && (scrapes.isEmpty() || !scrapes.stream().allMatch(Observations.Scrape::served))) {
      violation(episode, node + " did not serve its liveness check or its metrics");
    }
  }

  private void checkStaysReady(Episode episode, String node) {
    if (episode.requires(STAYS_READY)
        && during(episode, node).stream().anyMatch(probe -> !probe.ready() || probe.failsPlain())) {
      violation(episode, node + " was unready, or refused a plain ID");
    }
  }

  private void checkUnreadyFirst(Episode episode, String node) {
    boolean wasReady = !episode.requires(STOPS);
    for (Probe probe : during(episode, node)) {
      if (probe.failsPlain() && wasReady) {
        violation(
            episode,
            "%s refused a plain ID at %.0f s, before it was unready"
                .formatted(node, probe.sent() / 1e3));
        return;
      }
      wasReady = probe.ready();
    }
  }

  private void checkServes(Episode episode, String node) {
    if (during(episode, node).stream().anyMatch(Probe::failsPlain)) {
      violation(episode, "the healthy %s refused a plain ID".formatted(node));
    }
    checkServesRefs(episode, node);
  }

  private void checkServesRefs(Episode episode, String node) {
    List<Probe> probes = during(episode, node);
    double[] served =
        DoubleStream.concat(
                DoubleStream.of(episode.from, episode.to),
                probes.stream()
                    .filter(probe -> !probe.failsDurable())
                    .mapToDouble(
                        probe -> Math.min(probe.sent() + probe.durableMillis(), episode.to)))
            .sorted()
            .toArray();
    double gap = 0;
    for (int i = 1; i < served.length; i++) {
      gap = Math.max(gap, served[i] - served[i - 1]);
    }
    figure(episode, "without_refs_ms", gap);
    if (gap > DEGRADED_MILLIS_MAX) {
      violation(episode, "the healthy %s served no ref for %.0f s".formatted(node, gap / 1e3));
    }
  }

  private void checkLatency(Episode episode, String node) {
    long usual =
        medianMillis(
            observed.probes(node).stream()
                .filter(probe -> probe.done() < episode.from && !probe.failsDurable())
                .toList());
    List<Probe> probes = during(episode, node);
    double slow = 0;
    for (int i = 0; i + MEDIAN_PROBES <= probes.size(); i++) {
      if (medianMillis(probes.subList(i, i + MEDIAN_PROBES)) > usual + SLOWER_MILLIS) {
        slow = probes.get(i + MEDIAN_PROBES / 2).sent() - episode.from;
      }
    }
    figure(episode, "slow_ms", slow);
    if (slow > DEGRADED_MILLIS_MAX) {
      violation(
          episode,
          "refs on the healthy %s were still slow after %.0f s".formatted(node, slow / 1e3));
    }
  }

  private static long medianMillis(List<Probe> probes) {
    return probes.stream()
        .mapToLong(probe -> probe.failsDurable() ? Long.MAX_VALUE : probe.durableMillis())
        .sorted()
        .skip(probes.size() / 2)
        .findFirst()
        .orElse(0);
  }

  private List<Probe> during(Episode episode, String node) {
    return observed.probes(node).stream()
        .filter(probe -> probe.sent() >= episode.from && probe.sent() < episode.to)
        .toList();
  }

  private void figure(Episode episode, String name, double value) {
    worst.merge(name + "." + episode.name, value, Math::max);
  }

  private void violation(Episode episode, String what) {
    findings.violation("during %s at %.0f s, %s".formatted(episode.name, episode.from / 1e3, what));
  }
}
