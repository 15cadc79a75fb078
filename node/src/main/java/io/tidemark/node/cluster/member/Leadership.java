package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.HandOver;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.leadership.PeerHealth;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.support.failure.Causes;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftClientReply;
import org.jspecify.annotations.Nullable;

/** Transfers leadership from one voter to another. Thread-safe; never blocks. */
final class Leadership {

  private final Division division;
  private final ExchangeClient client;
  private final PeerHealth health;
  private final long silentMillisMax;

  /**
   * @param silentMillisMax a follower that has been silent this long is not chosen as successor
   */
  Leadership(Division division, ExchangeClient client, PeerHealth health, long silentMillisMax) {
    this.division = division;
    this.client = client;
    this.health = health;
    this.silentMillisMax = silentMillisMax;
  }

  /** Sends the request to the current leader. Completes normally within the timeout. */
  CompletableFuture<HandOver.Response> handOver(@Nullable NodeName to, long timeoutMillis) {
    @Nullable NodeName leader = division.leader();
    if (leader == null) {
      return notDone("no leader is known");
    }
    if (leader.equals(division.self())) {
      return handOverHere(to, timeoutMillis);
    }
    @Nullable HostPort address = division.voters().get(leader);
    if (address == null) {
      return notDone("the address of leader %s is not known yet".formatted(leader));
    }
    HandOver.Request request =
        new HandOver.Request(division.clusterId(), to == null ? null : to.value(), timeoutMillis);
    return client
        .call(leader, address, PeerRpc.HAND_OVER, request, timeoutMillis)
        .exceptionally(
            thrown ->
                failed("leader %s did not respond: %s".formatted(leader, Causes.message(thrown))));
  }

  /** Transfers leadership away from this node. Completes normally within the timeout. */
  CompletableFuture<HandOver.Response> handOverHere(@Nullable NodeName to, long timeoutMillis) {
    if (!division.self().equals(division.leader())) {
      return notDone("node %s is not the leader".formatted(division.self()));
    }
    Optional<NodeName> target = to == null ? successor() : Optional.of(to);
    if (target.isEmpty()) {
      return notDone("no other voter responds");
    }
    if (target.get().equals(division.self())) {
      return CompletableFuture.completedFuture(done(target.get()));
    }
    return division
        .transferLeadership(target.get(), timeoutMillis)
        .thenApply(reply -> toResponse(reply, target.get()))
        .exceptionally(
            thrown ->
                failed(
                    "the transfer to %s failed, so the leader steps down for an election (%s)"
                        .formatted(target.get(), Causes.message(thrown))))
        .completeOnTimeout(
            failed("%s did not take over within %d ms".formatted(target.get(), timeoutMillis)),
            timeoutMillis,
            TimeUnit.MILLISECONDS);
  }

  private static HandOver.Response toResponse(RaftClientReply reply, NodeName target) {
    if (reply.isSuccess()) {
      return done(target);
    }
    Exception refusal = reply.getException();
    return failed(refusal == null ? "Raft refused it" : String.valueOf(refusal.getMessage()));
  }

  private static HandOver.Response done(NodeName leader) {
    return new HandOver.Response(leader.value(), "");
  }

  private static HandOver.Response failed(String detail) {
    return new HandOver.Response(null, detail);
  }

  /** Returns the responsive voter with the most up-to-date log, a healthy one if possible. */
  private Optional<NodeName> successor() {
    SortedMap<NodeName, Long> held = division.heldIndexes();
    SortedMap<NodeName, Long> silent = division.silentMillis();
    return division.voters().keySet().stream()
        .filter(voter -> !voter.equals(division.self()))
        .filter(voter -> silent.getOrDefault(voter, Long.MAX_VALUE) < silentMillisMax)
        .max(health.byFitness().thenComparing(voter -> held.getOrDefault(voter, -1L)));
  }

  private static CompletableFuture<HandOver.Response> notDone(String detail) {
    return CompletableFuture.completedFuture(failed(detail));
  }
}
