package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds, for one term of a leader outside the preferred zone, the voters that are ready to take
 * over.
 *
 * <ol>
 *   <li>Such a voter is in that zone, and has been serving, caught up and not slow for a while.
 *   <li>It doesn't prefer another zone itself, so leadership never travels in a circle.
 *   <li>The wait starts over whenever a voter starts or stops serving, and is longer while one
 *       doesn't serve. A rolling restart therefore finishes first.
 *   <li>If the previous leader kept serving, an operator moved leadership or that leader is
 *       unstable. Either way, it stays here for longer.
 * </ol>
 *
 * <p>Not thread-safe.
 */
final class ZoneSensor {

  static final long STEADY_MILLIS = 30_000;
  static final long DEGRADED_MILLIS = 300_000;
  static final long TRANSFERRED_MILLIS = 600_000;

  private static final long SURVEY_MILLIS = 1_000;

  private final Probes probes;
  private final PeerHealth peers;
  private final Map<NodeName, Long> eligibleSince = new HashMap<>();
  private @Nullable NodeName predecessor;
  private @Nullable CompletableFuture<Map<NodeName, ProbeResult.Response>> survey;
  private long surveyDueMillis = Long.MIN_VALUE;
  private @Nullable Set<NodeName> serving;
  private long servingSinceMillis;
  private long heldUntilMillis = Long.MIN_VALUE;
  private long waitEndMillis = Long.MAX_VALUE;

  /**
   * @param predecessor the last other leader that this member knew
   */
  ZoneSensor(Probes probes, PeerHealth peers, @Nullable NodeName predecessor) {
    this.probes = probes;
    this.peers = peers;
    this.predecessor = predecessor;
  }

  /**
   * @param others the voters except this one
   */
  void poll(Set<NodeName> others, long nowMillis) {
    if (survey == null && nowMillis >= surveyDueMillis) {
      survey = probes.ask(others, false);
      surveyDueMillis = nowMillis + SURVEY_MILLIS;
    }
    if (survey != null && survey.isDone()) {
      CompletableFuture<Map<NodeName, ProbeResult.Response>> done = survey;
      survey = null;
      observe(done.resultNow(), others.size(), nowMillis);
    }
  }

  private void observe(Map<NodeName, ProbeResult.Response> responses, int asked, long nowMillis) {
    Set<NodeName> servingNow = new HashSet<>();
    Set<NodeName> eligible = new HashSet<>();
    responses.forEach((voter, response) -> {
      if (response.serves()) {
        servingNow.add(voter);
      }
      if (response.keepsUp() && response.inPreferredZone() && peers.of(voter).fitToLead()) {
        eligible.add(voter);
      }
    });
    if (!servingNow.equals(serving)) {
      serving = servingNow;
      servingSinceMillis = nowMillis;
    }
    if (servingNow.contains(predecessor)) {
      heldUntilMillis = nowMillis + TRANSFERRED_MILLIS;
    }
    predecessor = null;
    long waitMillis = servingNow.size() == asked ? STEADY_MILLIS : DEGRADED_MILLIS;
    waitEndMillis = Math.max(heldUntilMillis, servingSinceMillis + waitMillis);
    eligibleSince.keySet().retainAll(eligible);
    eligible.forEach(voter -> eligibleSince.putIfAbsent(voter, nowMillis));
  }

  boolean isReady(NodeName voter, long nowMillis) {
    return nowMillis >= waitEndMillis
        && nowMillis - eligibleSince.getOrDefault(voter, nowMillis) >= STEADY_MILLIS;
  }
}
