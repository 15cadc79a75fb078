package io.tidemark.node.issuer;

import io.tidemark.clock.Ticker;
import io.tidemark.core.fault.Fault;
import io.tidemark.core.fault.FaultHandler;
import io.tidemark.core.issuer.IssuerRecord;
import io.tidemark.core.state.ClusterRecord;
import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.CounterFrames;
import io.tidemark.node.cluster.exchange.CounterStreams;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.PeerIdentity;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.exchange.WrongPeerException;
import io.tidemark.node.cluster.read.Rounds;
import io.tidemark.node.cluster.tls.PeerTransport;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.config.IssuerConfig;
import io.tidemark.node.log.counter.CounterCall;
import io.tidemark.node.support.failure.Causes;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The voters that an issuer knows, and the one that it currently uses. It starts with a random one,
 * and moves to the next whenever a call fails; see also {@link LeaderPreference}. Thread-safe.
 */
public final class KnownVoters implements AutoCloseable {
  private final List<Voter> configured;
  private final PeerIdentity identity;
  private final ExchangeClient client;
  private final CounterStreams counters;
  private final FaultHandler faults;
  private final Ticker ticker;
  private List<Voter> known;
  private volatile Voter current;
  private volatile @Nullable String clusterId;
  private volatile long respondedNanos;

  /** A voter's name and Raft address. */
  record Voter(NodeName name, HostPort address) {}

  public KnownVoters(
      IssuerConfig config, PeerTransport transport, FaultHandler faults, Ticker ticker) {
    this.configured =
        config.peers().entrySet().stream()
            .map(peer -> new Voter(peer.getKey(), peer.getValue()))
            .toList();
    this.identity = new PeerIdentity(config.name(), () -> {});
    this.client = new ExchangeClient(transport, identity);
    this.counters = new CounterStreams(client, ticker);
    this.faults = faults;
    this.ticker = ticker;
    this.known = configured;
    this.current = configured.get(ThreadLocalRandom.current().nextInt(configured.size()));
    this.respondedNanos = ticker.nanos();
  }

  Voter current() {
    return current;
  }

  synchronized Optional<Voter> named(NodeName name) {
    return known.stream().filter(voter -> voter.name().equals(name)).findFirst();
  }

  synchronized void moveTo(Voter voter) {
    current = voter;
  }

  /** Moves on to the next voter, unless that has happened since this one was chosen. */
  synchronized void avoid(Voter voter) {
    if (voter.equals(current)) {
      current = known.get((known.indexOf(voter) + 1) % known.size());
    }
  }

  /**
   * Follows the cluster's membership, and from now on talks to no other cluster. Configured
   * addresses stay known, because the cluster's own may not be reachable from here.
   */
  synchronized void learn(ClusterRecord cluster) {
    clusterId = cluster.clusterId();
    identity.setCluster(cluster.clusterId());
    Set<Voter> all = new LinkedHashSet<>();
    configured.stream().filter(voter -> cluster.members().contains(voter.name())).forEach(all::add);
    cluster
        .members()
        .addresses()
        .forEach((name, address) -> {
          if (cluster.voters().contains(name) && !address.isEmpty()) {
            all.add(new Voter(name, HostPort.parse(address)));
          }
        });
    known = all.isEmpty() ? configured : List.copyOf(all);
  }

  /** Sends one request; it is never retried. */
  <Q, A> CompletableFuture<A> call(Voter voter, PeerRpc<Q, A> rpc, Q request, long deadlineMillis) {
    return client
        .call(voter.name(), voter.address(), rpc, request, deadlineMillis)
        .whenComplete((_, thrown) -> {
          if (thrown == null) {
            respondedNanos = ticker.nanos();
          } else {
            avoid(voter);
            haltIfReplaced(thrown);
          }
        });
  }

  /** Runs a {@linkplain Rounds round} through the current voter. */
  public CompletableFuture<?> forward(List<CounterCall> group) {
    Voter voter = current;
    return counters.send(voter.name(), voter.address(), CounterFrames.NO_TERM, group);
  }

  /** Declines the forwarded requests that have waited too long, or for a former voter. */
  public void expireForwarded() {
    counters.poll(current.name());
  }

  /** After a restore, another cluster runs at the voters' addresses, and ours never returns. */
  private void haltIfReplaced(Throwable thrown) {
    Throwable cause = Causes.unwrap(thrown);
    long silentMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - respondedNanos);
    if (cause instanceof WrongPeerException wrong
        && clusterId != null
        && wrong.actual().clusterId() != null
        && !clusterId.equals(wrong.actual().clusterId())
        && silentMillis >= IssuerRecord.HOLD_MILLIS_MAX) {
      faults.halt(
          new Fault(
              Fault.Cause.REMOVED,
              "this issuer belongs to cluster %s, but its voters' addresses now lead to cluster %s; restart it"
                  .formatted(clusterId, wrong.actual().clusterId()),
              null));
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
