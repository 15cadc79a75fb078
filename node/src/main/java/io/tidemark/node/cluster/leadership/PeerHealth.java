package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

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

  /** By the name of each peer that reports, how many of its round trips were late. */
  private final Map<String, Integer> lateResponses = new HashMap<>();

  private final Map<NodeName, Link> links = new HashMap<>();
  private final Map<NodeName, IndexWaits> lags = new HashMap<>();
  private long nowMillis;

  /**
   * Advances the time by one poll, so a pause of this process doesn't look like a silent peer.
   *
   * @param appliedIndex this member's, with which the peers' are compared
   */
  synchronized void poll(long appliedIndex) {
    nowMillis += ProgressWatch.POLL_MILLIS;
    reports.forEach((peer, report) ->
        lags.computeIfAbsent(peer, _ -> new IndexWaits())
            .poll(appliedIndex, report.appliedIndex()));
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
    // The first response includes the time to connect.
    if (reports.put(peer, report) != null) {
      Deque<Long> recent = roundTripMillis.computeIfAbsent(peer, _ -> new ArrayDeque<>());
      recent.add(tookMillis);
      if (recent.size() > MemberHealth.RESPONSES) {
        recent.removeFirst();
      }
    }
    Deque<Long> recent = roundTripMillis.get(peer);
    if (recent != null) {
      long limit = Collections.min(recent) + LATE_MILLIS;
      lateResponses.put(peer.value(), (int) recent.stream().filter(took -> took > limit).count());
    }
  }

  /** Discards the report of a peer that has failed to send a new one. */
  public synchronized void failed(NodeName peer) {
    reports.remove(peer);
    lags.remove(peer);
    lateResponses.remove(peer.value());
  }

  /** Sets the peers, and discards everything about former ones. */
  public synchronized void retain(Set<NodeName> members) {
    links.keySet().stream().filter(peer -> !members.contains(peer)).forEach(this::failed);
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

  /**
   * Returns the longest that a peer has recently reported an entry as applied after this member.
   */
  synchronized long lagMillis(NodeName peer) {
    IndexWaits lag = lags.get(peer);
    return lag == null ? 0 : lag.longestMillis();
  }

  /** Returns the reports that are at most two seconds old. */
  public synchronized SortedMap<NodeName, MemberHealth> recent() {
    SortedMap<NodeName, MemberHealth> recent = new TreeMap<>(reports);
    recent.keySet().removeIf(peer -> !isRecent(peer));
    return recent;
  }

  private boolean isRecent(NodeName peer) {
    return link(peer).smallSilentMillis(nowMillis) <= RECENT_MILLIS;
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
   * Returns whether a peer reports, although its link to this member is broken in one direction.
   */
  synchronized boolean isCutOffFrom(NodeName peer, NodeName self) {
    MemberHealth report = reports.get(peer);
    return report != null
        && (report.cannotReach(self) || isLink(peer, LinkState.LOSES_LARGE_PACKETS))
        && isRecent(peer);
  }

  /** Returns the share of the peers that are cut off from this member. */
  synchronized double cutOffRatio(NodeName self) {
    long cutOff = reports.keySet().stream().filter(peer -> isCutOffFrom(peer, self)).count();
    return (double) cutOff / Math.max(1, links.size());
  }

  /** Returns the highest index that a working peer has applied; -1 without one. */
  synchronized long appliedIndex() {
    long highest = -1;
    for (MemberHealth report : reports.values()) {
      highest = report.working() ? Math.max(highest, report.appliedIndex()) : highest;
    }
    return highest;
  }

  /** Returns the share of late responses on this member's best link, in both directions. */
  synchronized double lowestLateRatio(NodeName self) {
    int late =
        reports.entrySet().stream()
            .mapToInt(report ->
                lateResponses.getOrDefault(report.getKey().value(), 0)
                    + report.getValue().lateResponses().getOrDefault(self.value(), 0))
            .min()
            .orElse(0);
    return late / (2.0 * MemberHealth.RESPONSES);
  }

  synchronized Map<String, Integer> lateResponses() {
    return Map.copyOf(lateResponses);
  }
}
