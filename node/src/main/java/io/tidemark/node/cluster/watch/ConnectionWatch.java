package io.tidemark.node.cluster.watch;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a leader or candidate reconnect to a peer that has not responded for a long time.
 *
 * <p>Ratis keeps a connection as long as TCP does, and TCP doubles its retransmission interval
 * after every loss (RFC 6298, section 5.5). After a network partition heals, the connection may
 * therefore stay idle for as long as the partition lasted, and after two partitions for minutes.
 * Ratis' appender waits on such a connection indefinitely ({@code
 * GrpcLogAppender.StreamObservers.onNext}), and a candidate's vote requests use the same
 * connection.
 *
 * <p>A silent peer may also be receiving a long request over a slow link. So after {@link
 * #PLAIN_ATTEMPTS} attempts, which cover a short partition, the timeout doubles with each attempt,
 * up to {@link #DOUBLINGS_MAX} times.
 *
 * <p>Called at short intervals, by one thread.
 */
public final class ConnectionWatch {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionWatch.class);

  private static final long NANOS_PER_MILLI = 1_000_000;

  static final int PLAIN_ATTEMPTS = 4;
  static final int DOUBLINGS_MAX = 4;

  /** The Raft operations that this class needs. */
  public interface Raft {

    /**
     * On a leader, returns how long each follower has been silent. On a candidate, returns for each
     * other voter how long this node has been a candidate. Otherwise returns an empty map.
     */
    SortedMap<NodeName, Long> unresponsiveMillis();

    /** Drops the connection to a peer; the next request opens a new one. Does not block. */
    void reconnect(NodeName peer);
  }

  private final Raft raft;
  private final long silenceMillisMax;
  private final long retryMillis;
  private final Ticker ticker;
  private final Map<NodeName, Attempt> last = new HashMap<>();

  /** The latest reconnect attempt, numbered from 1, to a peer that has not responded since. */
  private record Attempt(int number, long nanos) {

    long pauseMillis(long retryMillis) {
      return retryMillis << Math.clamp(number - PLAIN_ATTEMPTS, 0, DOUBLINGS_MAX);
    }
  }

  /**
   * @param silenceMillisMax how long a peer may be silent before its connection is dropped
   * @param retryMillis the timeout of the first reconnect attempts
   */
  public ConnectionWatch(Raft raft, long silenceMillisMax, long retryMillis, Ticker ticker) {
    this.raft = raft;
    this.silenceMillisMax = silenceMillisMax;
    this.retryMillis = retryMillis;
    this.ticker = ticker;
  }

  public void poll() {
    long now = ticker.nanos();
    SortedMap<NodeName, Long> silent = raft.unresponsiveMillis();
    last.keySet().retainAll(silent.keySet());
    silent.forEach((peer, millis) -> {
      Attempt before = last.get(peer);
      if (millis <= silenceMillisMax) {
        last.remove(peer);
      } else if (before == null || hasTimedOut(before, now)) {
        last.put(peer, new Attempt(before == null ? 1 : before.number() + 1, now));
        LOG.debug("peer {} has been silent for {} ms: reconnecting", peer, millis);
        raft.reconnect(peer);
      }
    });
  }

  private boolean hasTimedOut(Attempt attempt, long now) {
    return now - attempt.nanos() >= attempt.pauseMillis(retryMillis) * NANOS_PER_MILLI;
  }
}
