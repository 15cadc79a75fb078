package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the other members last reported about their health, and how long their responses took. Each
 * is asked about once a second. Thread-safe.
 */
public final class PeerHealth {

  /**
   * A response is late if it takes this much longer than the peer's fastest one, so distance
   * doesn't count. Linux retransmits a lost packet after at least 200 ms.
   */
  private static final long LATE_MILLIS = 180;

  private static final long RECENT_MILLIS = 2_000;

  private final Map<NodeName, MemberHealth> reports = new HashMap<>();
  private final Map<NodeName, Deque<Long>> roundTripMillis = new HashMap<>();
  private final Map<NodeName, Link> links = new HashMap<>();
  private long nowMillis;

  /** Advances the time by one poll, so a pause of this process doesn't look like a silent peer. */
  synchronized void poll() {
    nowMillis += ProgressWatch.POLL_MILLIS;
  }

  /** Records the response to a request that fills a packet. */
  public synchronized void respondedToLarge(NodeName peer) {
    link(peer).respondedToLarge(nowMillis);
  }

  /** Records that a request that fills a packet has failed or timed out. */
  public synchronized void largeFailed(NodeName peer) {
    link(peer).largeFailed();
  }

  /** Records the response to a small request. */
  public synchronized void responded(NodeName peer, MemberHealth report, long tookMillis) {
    link(peer).respondedToSmall(nowMillis);
    if (reports.put(peer, report) == null) {
      return; // The first response includes the time to connect.
    }
    Deque<Long> recent = roundTripMillis.computeIfAbsent(peer, _ -> new ArrayDeque<>());
    recent.add(tookMillis);
    if (recent.size() > MemberHealth.RESPONSES) {
      recent.removeFirst();
    }
  }

  /** Discards the report of a peer that has failed to send a new one. */
  public synchronized void failed(NodeName peer) {
    reports.remove(peer);
  }

  /** Sets the peers, and discards everything about former ones. */
  public synchronized void retain(Set<NodeName> members) {
    reports.keySet().retainAll(members);
    roundTripMillis.keySet().retainAll(members);
    links.keySet().retainAll(members);
    members.forEach(this::link);
  }

  private Link link(NodeName peer) {
    return links.computeIfAbsent(peer, _ -> new Link(nowMillis));
  }

  /** Returns a peer's latest report, or {@link MemberHealth#UNKNOWN}. */
  public synchronized MemberHealth of(NodeName peer) {
    return reports.getOrDefault(peer, MemberHealth.UNKNOWN);
  }

  /** Orders voters so that the best successor of a leader is the greatest. */
  public Comparator<NodeName> byFitness() {
    return Comparator.comparing(
        this::of,
        Comparator.comparing(
                (MemberHealth report) -> !report.equals(MemberHealth.UNKNOWN) && !report.stalled())
            .thenComparing(report -> report.archiveFault().isEmpty())
            .thenComparing(MemberHealth::soundDiskAndNetwork)
            .thenComparing(MemberHealth::working));
  }

  /** Returns the reports that are at most two seconds old. */
  public synchronized SortedMap<NodeName, MemberHealth> recent() {
    SortedMap<NodeName, MemberHealth> recent = new TreeMap<>(reports);
    recent.keySet().removeIf(peer -> link(peer).smallSilentMillis(nowMillis) > RECENT_MILLIS);
    return recent;
  }

  /** See {@link MemberHealth#links}. */
  synchronized Map<String, LinkState> links() {
    Map<String, LinkState> states = new HashMap<>();
    links.forEach(
        (peer, link) -> link.state(nowMillis).ifPresent(state -> states.put(peer.value(), state)));
    return states;
  }

  synchronized boolean isLink(NodeName peer, LinkState state) {
    Link link = links.get(peer);
    return link != null && link.state(nowMillis).equals(Optional.of(state));
  }

  /**
   * Returns the peers that report, although their link to this member is broken in one direction.
   */
  synchronized Set<NodeName> cutOffFrom(NodeName self) {
    Set<NodeName> cutOff = new TreeSet<>();
    recent()
        .forEach(
            (peer, report) -> {
              if (report.cannotReach(self) || isLink(peer, LinkState.LOSES_LARGE_PACKETS)) {
                cutOff.add(peer);
              }
            });
    return cutOff;
  }

  synchronized int count() {
    return links.size();
  }

  /** Returns the highest index that a working peer has applied; -1 without one. */
  synchronized long appliedIndex() {
    return reports.values().stream()
        .filter(MemberHealth::working)
        .mapToLong(MemberHealth::appliedIndex)
        .reduce(-1, Math::max);
  }

  /** Returns the share of late responses on this member's best link, in both directions. */
  synchronized double lowestLateRatio(NodeName self) {
    Map<String, Integer> own = lateResponses();
    int late =
        reports.entrySet().stream()
            .mapToInt(
                report ->
                    own.getOrDefault(report.getKey().value(), 0)
                        + report.getValue().lateResponses().getOrDefault(self.value(), 0))
            .min()
            .orElse(0);
    return late / (2.0 * MemberHealth.RESPONSES);
  }

  synchronized Map<String, Integer> lateResponses() {
    Map<String, Integer> late = new HashMap<>();
    roundTripMillis.forEach(
        (peer, recent) -> {
          if (reports.containsKey(peer)) {
            long limit = Collections.min(recent) + LATE_MILLIS;
            late.put(peer.value(), (int) recent.stream().filter(took -> took > limit).count());
          }
        });
    return late;
  }
}
