package io.tidemark.node.cluster.watch;

import io.tidemark.core.value.NodeName;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs one warning when a follower stops responding to this leader, and one line when it returns.
 *
 * <p>Called at short intervals, by one thread.
 */
public final class FollowerWatch {

  private final Supplier<Map<NodeName, Long>> silentMillis;
  private final long electionMillisMax;
  private final Logger log;
  private final Set<NodeName> gone = new HashSet<>();

  /**
   * @param silentMillis how long each follower has been silent; empty unless this node leads
   */
  public FollowerWatch(Supplier<Map<NodeName, Long>> silentMillis, long electionMillisMax) {
    this(silentMillis, electionMillisMax, LoggerFactory.getLogger(FollowerWatch.class));
  }

  FollowerWatch(Supplier<Map<NodeName, Long>> silentMillis, long electionMillisMax, Logger log) {
    this.silentMillis = silentMillis;
    this.electionMillisMax = electionMillisMax;
    this.log = log;
  }

  public void poll() {
    Map<NodeName, Long> silent = silentMillis.get();
    gone.retainAll(silent.keySet());
    silent.forEach((follower, millis) -> {
      // Ratis starts a new appender as if its follower had been silent for one timeout.
      if (millis > 2 * electionMillisMax && gone.add(follower)) {
        log.warn(
            "peer {} has not responded for {} ms; it is down or unreachable", follower, millis);
      } else if (millis < electionMillisMax && gone.remove(follower)) {
        log.info("peer {} responds again", follower);
      }
    });
  }
}
