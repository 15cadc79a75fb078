package io.tidemark.node.cluster.leadership;

import io.tidemark.core.value.NodeName;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader step down when a majority no longer responds. Ratis does this too, but only after
 * a whole election timeout without proposals. Under load, a partitioned leader would stay leader
 * and be slow to find its successor once the partition heals.
 *
 * <p>Called at short intervals, by one thread.
 */
public final class MajorityWatch {

  private static final Logger LOG = LoggerFactory.getLogger(MajorityWatch.class);

  /** After a process pause, the first poll sees silence even if followers have responded since. */
  private static final int FAILED_POLLS_MAX = 3;

  /** The Raft operations that this class needs. */
  public interface Raft {

    NodeName self();

    /** Returns how long this node has been the leader, or 0 if it is not. */
    long leaderForMillis();

    /** Returns how long each follower has been silent; empty if this node is not the leader. */
    SortedMap<NodeName, Long> silentMillis();

    boolean isMajority(Set<NodeName> members);

    /** Steps down if this node is the leader. Does not block. */
    void stepDown();
  }

  private final Raft raft;
  private final long silenceMillisMax;
  private final Runnable beforeStepDown;
  private int failedPolls;

  /**
   * @param silenceMillisMax the silence after which a follower is unreachable; the election timeout
   * @param beforeStepDown runs once, however often stepping down must be tried
   */
  public MajorityWatch(Raft raft, long silenceMillisMax, Runnable beforeStepDown) {
    this.beforeStepDown = beforeStepDown;
    this.raft = raft;
    this.silenceMillisMax = silenceMillisMax;
  }

  public void poll() {
    // A new leader's followers appear silent until it has contacted them.
    if (raft.leaderForMillis() <= silenceMillisMax || raft.isMajority(reachable())) {
      failedPolls = 0;
      return;
    }
    if (++failedPolls == FAILED_POLLS_MAX) {
      LOG.warn(
          "no majority has responded for {} ms; stepping down: silent for {}",
          silenceMillisMax,
          raft.silentMillis());
      beforeStepDown.run();
    }
    if (failedPolls % FAILED_POLLS_MAX == 0) {
      raft.stepDown();
    }
  }

  private Set<NodeName> reachable() {
    Set<NodeName> reachable = new TreeSet<>();
    reachable.add(raft.self());
    for (Map.Entry<NodeName, Long> follower : raft.silentMillis().entrySet()) {
      if (follower.getValue() <= silenceMillisMax) {
        reachable.add(follower.getKey());
      }
    }
    return reachable;
  }
}
