package io.tidemark.node.cluster.member;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.cluster.exchange.ExchangeClient;
import io.tidemark.node.cluster.exchange.HandOver;
import io.tidemark.node.cluster.exchange.PeerRpc;
import io.tidemark.node.cluster.leadership.LeadershipService;
import io.tidemark.node.cluster.watch.LeaderHistory;
import io.tidemark.node.config.HostPort;
import io.tidemark.node.support.failure.Causes;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.jspecify.annotations.Nullable;

/** Transfers leadership from one voter to another. Thread-safe; never blocks. */
final class Leadership {

  private static final long NOTICE_MILLIS_MAX = 500;

  /** Why a transfer is requested. The names appear in audit events, in lower case. */
  enum Cause {
    OPERATOR,
    SHUTDOWN,
    REMOVED
  }

  private final Division division;
  private final ExchangeClient client;
  private final LeaderHistory history;
  private final Supplier<LeadershipService> policy;

  Leadership(
      Division division,
      ExchangeClient client,
      LeaderHistory history,
      Supplier<LeadershipService> policy) {
    this.division = division;
    this.client = client;
    this.history = history;
    this.policy = policy;
  }

  LeaderHistory history() {
    return history;
  }

  /** Sends the request to the current leader. Completes normally within the timeout. */
  CompletableFuture<HandOver.Response> handOver(@Nullable NodeName to, long timeoutMillis) {
    @Nullable NodeName leader = division.leader();
    if (leader == null) {
      return notDone("no leader is known");
    }
    if (leader.equals(division.self())) {
      return handOverHere(to, Cause.OPERATOR, timeoutMillis);
    }
    @Nullable HostPort address = division.voters().get(leader);
    if (address == null) {
      return notDone("the address of leader %s is not known yet".formatted(leader));
    }
    HandOver.Request request =
        new HandOver.Request(division.clusterId(), to == null ? null : to.value(), timeoutMillis);
    return client
        .call(leader, address, PeerRpc.HAND_OVER, request, timeoutMillis)
        .exceptionally(thrown ->
            failed("leader %s did not respond: %s".formatted(leader, Causes.message(thrown))));
  }

  /**
   * Transfers leadership away from this node, on request. Completes normally within the timeout.
   */
  CompletableFuture<HandOver.Response> handOverHere(
      @Nullable NodeName to, Cause cause, long timeoutMillis) {
    if (!division.self().equals(division.leader())) {
      return notLeader();
    }
    Optional<NodeName> target = to == null ? policy.get().bestSuccessor() : Optional.of(to);
    if (target.isEmpty()) {
      return notDone("no other voter responds");
    }
    if (target.get().equals(division.self())) {
      return CompletableFuture.completedFuture(done(target.get()));
    }
    policy.get().beginRequestedTransfer(target.get());
    // A node that stops after the transfer must not cut off its notice.
    CompletableFuture<Boolean> noted =
        announce(division.term(), cause.name().toLowerCase(Locale.ROOT))
            .getOrDefault(target.get(), CompletableFuture.completedFuture(false))
            .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS);
    return transferTo(target.get(), timeoutMillis).thenCombine(noted, (response, _) -> response);
  }

  /**
   * Tells the voters why this leader is giving way, and returns whether each other one took note.
   */
  Map<NodeName, CompletableFuture<Boolean>> announce(long term, String cause) {
    history.givesWay(term, cause);
    HandOver.Notice notice = new HandOver.Notice(division.clusterId(), term, cause);
    Map<NodeName, CompletableFuture<Boolean>> noted = new HashMap<>();
    division
        .voters()
        .forEach((voter, address) -> {
          if (!voter.equals(division.self())) {
            noted.put(
                voter,
                client
                    .call(voter, address, PeerRpc.GIVE_WAY, notice, NOTICE_MILLIS_MAX)
                    .exceptionally(_ -> false));
          }
        });
    return noted;
  }

  /** Completes normally within the timeout. May wait for Ratis' lock. */
  CompletableFuture<HandOver.Response> transferTo(NodeName successor, long timeoutMillis) {
    if (!division.self().equals(division.leader())) {
      return notLeader();
    }
    return division
        .transferLeadership(successor, timeoutMillis)
        .thenApply(reply -> toResponse(reply, successor))
        .exceptionally(thrown ->
            failed(
                "the transfer to %s failed, so the leader steps down for an election (%s)"
                    .formatted(successor, Causes.message(thrown))))
        .completeOnTimeout(
            failed("%s did not take over within %d ms".formatted(successor, timeoutMillis)),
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

  private CompletableFuture<HandOver.Response> notLeader() {
    return notDone("node %s is not the leader".formatted(division.self()));
  }

  private static CompletableFuture<HandOver.Response> notDone(String detail) {
    return CompletableFuture.completedFuture(failed(detail));
  }
}
