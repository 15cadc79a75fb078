package io.tidemark.node.cluster.formation;

import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.MemberCall;
import io.tidemark.node.config.HostPort;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects evidence that a founder already belongs to a cluster. {@link FormationRules} only sees
 * the configured peers, so it can't know of members that were added later. Those keep calling the
 * founder, though.
 *
 * <p>Calls from configured peers are ignored. Formation asks those itself, and afterwards such a
 * call comes from an old directory of that peer. The more a node has to lose, the stronger the
 * evidence must be: see the three queries. Thread-safe.
 */
public final class ForeignCalls {

  /** A leader without a majority steps down sooner, as does one that wakes from a pause. */
  static final long LEADING_MILLIS_MIN = 5_000;

  /** After a longer silence, a leader's calls are counted anew. */
  static final long SILENCE_MILLIS_MAX = 10_000;

  private static final int CLUSTERS_MAX = 16;

  private final Set<String> peers;
  private final @Nullable HostPort address;
  private final Ticker ticker;
  private final SequencedMap<String, Heard> byCluster = new LinkedHashMap<>();

  /** The calls of one cluster. */
  private static final class Heard {
    MemberCall latest;
    boolean listsThisAddress;
    boolean hasLeader;
    long leaderFirstNanos;
    long leaderLastNanos;

    Heard(MemberCall first) {
      latest = first;
    }
  }

  /**
   * @param peers the configured peers, including {@code self}
   */
  public ForeignCalls(NodeName self, Map<NodeName, HostPort> peers, Ticker ticker) {
    this.peers = peers.keySet().stream().map(NodeName::value).collect(Collectors.toSet());
    this.address = peers.get(self);
    this.ticker = ticker;
  }

  /** Records a call. Does not block. */
  public synchronized void record(MemberCall call) {
    if (peers.contains(call.caller())) {
      return;
    }
    Heard heard = byCluster.computeIfAbsent(call.clusterId(), _ -> new Heard(call));
    if (byCluster.size() > CLUSTERS_MAX) {
      byCluster.pollFirstEntry();
    }
    heard.latest = call;
    if (call.kind() == MemberCall.Kind.PROBE
        || address == null
        || !address.equals(call.dialled())) {
      return;
    }
    heard.listsThisAddress = true;
    if (call.kind() == MemberCall.Kind.FROM_LEADER) {
      long now = ticker.nanos();
      if (!heard.hasLeader || millis(now - heard.leaderLastNanos) > SILENCE_MILLIS_MAX) {
        heard.leaderFirstNanos = now;
      }
      heard.hasLeader = true;
      heard.leaderLastNanos = now;
    }
  }

  /**
   * Returns a call from another cluster, of any kind.
   *
   * @param own this node's cluster; null if it has none
   */
  public Optional<MemberCall> any(@Nullable String own) {
    return find(own, _ -> true);
  }

  /**
   * Returns a call from another cluster whose Raft configuration has this node's name at this
   * node's address. A misrouted request was sent to another address.
   */
  public Optional<MemberCall> asMember(String own) {
    return find(own, heard -> heard.listsThisAddress);
  }

  /** Like {@link #asMember}, but only if that cluster keeps a leader, and so has a majority. */
  public Optional<MemberCall> asMemberOfWorkingCluster(String own) {
    return find(
        own, heard -> millis(heard.leaderLastNanos - heard.leaderFirstNanos) >= LEADING_MILLIS_MIN);
  }

  private synchronized Optional<MemberCall> find(@Nullable String own, Predicate<Heard> wanted) {
    return byCluster.values().stream()
        .filter(wanted)
        .map(heard -> heard.latest)
        .filter(call -> !call.clusterId().equals(own))
        .findFirst();
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }
}
