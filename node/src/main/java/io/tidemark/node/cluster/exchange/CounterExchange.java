package io.tidemark.node.cluster.exchange;

import io.tidemark.core.value.NodeName;
import io.tidemark.node.log.counter.CounterCall;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Handles what peers send on their streams. A group's future completes once every call is answered
 * or waits for a reservation. It runs on gRPC's event loops, so no method blocks.
 */
public interface CounterExchange {

  /** Returns this member's current term. */
  long term();

  /**
   * Serves a member's group if this node leads.
   *
   * @param reported the sender's term, if the sender's identity is certain
   */
  CompletableFuture<?> serve(List<CounterCall> group, Map<NodeName, Long> reported);

  /** Confirms a read index for a member. Completes normally, with -1 unless this node leads. */
  CompletableFuture<Long> readIndex(Map<NodeName, Long> reported);

  /** Takes an issuer's group to the leader. */
  CompletableFuture<?> send(List<CounterCall> group);
}
