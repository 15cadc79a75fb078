package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.peer.LinkState;
import io.tidemark.node.cluster.peer.MemberHealth;
import io.tidemark.replica.ratis.AppendStreams;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/**
 * Measures, for one term, whether a leader's network carries heartbeats but not its work.
 *
 * <p>Only a proven replacement counts: voters that are a majority without the leader, and have just
 * reported that they reach each other and write their logs promptly. There is none while the voters
 * are being changed. Not thread-safe.
 */
final class NetworkSensor {

  private final LeadershipService.Raft raft;
  private final PeerHealth peers;
  private final Timeouts timeouts;
  private final Standstill commits = new Standstill();
  private final Map<NodeName, Appends> appends = new HashMap<>();
  private Set<NodeName> replaceLostEntries = Set.of();
  private Set<NodeName> replaceBrokenLinks = Set.of();
  private long cutOffMillis;

  private static final class Appends {
    final Standstill acknowledgements = new Standstill();

    /** Kept until the next acknowledgement, because a new connection starts with no append. */
    int unansweredBytes;
  }

  NetworkSensor(LeadershipService.Raft raft, PeerHealth peers, Timeouts timeouts) {
    this.raft = raft;
    this.peers = peers;
    this.timeouts = timeouts;
  }

  /**
   * @param stored the last index that each responsive follower has stored
   */
  void poll(Voters voters, Map<NodeName, Long> stored) {
    long flushed = raft.flushIndex();
    long committed = raft.commitIndex();
    commits.poll(committed, committed < flushed);
    Set<NodeName> overdue = new HashSet<>();
    Set<NodeName> cutOff = new HashSet<>();
    stored.forEach((follower, matchIndex) -> {
      if (!voters.areChanging() && !raft.needsSnapshot(follower)) {
        if (isOverdue(follower, matchIndex, flushed)) {
          overdue.add(follower);
        }
        if (peers.isCutOffFrom(follower, raft.self())) {
          cutOff.add(follower);
        }
      }
    });
    replaceLostEntries = replacementsAmong(overdue, voters);
    replaceBrokenLinks = replacementsAmong(cutOff, voters);
    cutOffMillis = replaceBrokenLinks.isEmpty() ? 0 : cutOffMillis + ProgressWatch.POLL_MILLIS;
  }

  /** A slow link gets time for the append's size. One that loses large packets needs none. */
  private boolean isOverdue(NodeName follower, long matchIndex, long flushed) {
    Appends sent = appends.computeIfAbsent(follower, _ -> new Appends());
    sent.acknowledgements.poll(matchIndex, matchIndex < flushed);
    if (sent.acknowledgements.millis() == 0) {
      sent.unansweredBytes = 0;
      return false;
    }
    sent.unansweredBytes = Math.max(sent.unansweredBytes, raft.unansweredBytes(follower));
    long sendingMillis =
        peers.isLink(follower, LinkState.LOSES_LARGE_PACKETS)
            ? 0
            : 1_000L * sent.unansweredBytes / AppendStreams.BYTES_PER_SECOND_MIN;
    return sent.acknowledgements.millis() >= timeouts.unacknowledgedMillis() + sendingMillis;
  }

  /** Returns those of these followers that could lead with the help of only the others. */
  private Set<NodeName> replacementsAmong(Collection<NodeName> followers, Voters voters) {
    if (!voters.isMajority(followers)) {
      return Set.of();
    }
    SortedMap<NodeName, MemberHealth> able = peers.recent();
    able.keySet().retainAll(followers);
    able.values().removeIf(ProgressWatch::waitsForDisk);
    Set<NodeName> replacements = new HashSet<>();
    able.forEach((candidate, own) -> {
      Set<NodeName> connected = new HashSet<>(Set.of(candidate));
      able.forEach((voter, report) -> {
        if (own.reaches(voter) && report.reaches(candidate)) {
          connected.add(voter);
        }
      });
      if (voters.isMajority(connected)) {
        replacements.add(candidate);
      }
    });
    return Collections.unmodifiableSet(replacements);
  }

  long notCommittedMillis() {
    return commits.millis();
  }

  long cutOffMillis() {
    return cutOffMillis;
  }

  boolean replacesLostEntries(NodeName follower) {
    return replaceLostEntries.contains(follower);
  }

  boolean replacesBrokenLinks(NodeName follower) {
    return replaceBrokenLinks.contains(follower);
  }
}
