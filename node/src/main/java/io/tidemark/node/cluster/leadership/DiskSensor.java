package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Measures, for one term, how long a leader works on entries that a majority has finished without
 * it. Not thread-safe.
 */
final class DiskSensor {

  private final LeadershipService.Raft raft;
  private final PeerHealth peers;
  private final IndexWaits writing = new IndexWaits();
  private final IndexWaits applying = new IndexWaits();
  private final Standstill notApplied = new Standstill();

  DiskSensor(LeadershipService.Raft raft, PeerHealth peers) {
    this.raft = raft;
    this.peers = peers;
  }

  /**
   * @param stored the last index that each responsive follower has stored
   */
  void poll(Voters voters, Map<NodeName, Long> stored) {
    List<NodeName> followers = new ArrayList<>(stored.keySet());
    writing.poll(
        reachedByMajority(voters, followers, it -> stored.getOrDefault(it, -1L)),
        raft.flushIndex());
    applying.poll(
        reachedByMajority(voters, followers, it -> peers.of(it).appliedIndex()),
        raft.appliedIndex());
    long applied = raft.appliedIndex();
    notApplied.poll(
        applied, followers.stream().anyMatch(it -> peers.of(it).appliedIndex() > applied));
  }

  /** Returns the highest index that a majority has reached without the leader, or -1. */
  private static long reachedByMajority(
      Voters voters, List<NodeName> followers, ToLongFunction<NodeName> index) {
    record Reached(NodeName follower, long index) {}
    List<Reached> highestFirst = new ArrayList<>();
    followers.forEach(it -> highestFirst.add(new Reached(it, index.applyAsLong(it))));
    highestFirst.sort(Comparator.comparingLong(Reached::index).reversed());
    List<NodeName> ahead = new ArrayList<>();
    for (Reached reached : highestFirst) {
      ahead.add(reached.follower());
      if (voters.isMajority(ahead)) {
        return reached.index();
      }
    }
    return -1;
  }

  Observation.Waits writing() {
    return summary(writing);
  }

  Observation.Waits applying() {
    return summary(applying);
  }

  private static Observation.Waits summary(IndexWaits waits) {
    return new Observation.Waits(waits.waitingMillis(), waits.longestMillis(), waits.isSlow());
  }

  long notAppliedMillis() {
    return notApplied.millis();
  }
}
