package io.tidemark.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the node for a request. Each client shuffles the nodes once, to spread the load, and uses
 * the first healthy one. A node that failed is avoided until its readiness probe succeeds.
 */
final class Nodes {
  static final ClientRequest READINESS = ClientRequest.get("/health/readiness");
  private static final long PROBE_MILLIS_MAX = 2_000;
  private static final long PAUSE_MILLIS_MIN = 100;
  private static final long PAUSE_MILLIS_MAX = 5_000;

  private final List<Node> inOrder;
  private final LeaderGuess leader;
  private final Transport transport;
  private volatile boolean closed;

  Nodes(Collection<Node> nodes, Transport transport) {
    List<Node> shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled);
    this.inOrder = List.copyOf(shuffled);
    this.leader = new LeaderGuess(inOrder);
    this.transport = transport;
  }

  List<Node> all() {
    return inOrder;
  }

  LeaderGuess leader() {
    return leader;
  }

  /** Returns the preferred node among those not tried yet; null if all were tried. */
  @Nullable Node choose(Collection<Node> tried) {
    Node last = null;
    for (Node node : inOrder) {
      if (!tried.contains(node)) {
        if (!node.isDown()) {
          return node;
        }
        last = last == null ? node : last;
      }
    }
    return last;
  }

  /** Marks a node as down until it is ready again. */
  void markDown(Node node) {
    if (node.markDown()) {
      probeAfter(PAUSE_MILLIS_MIN, node);
    }
  }

  private void probeAfter(long millis, Node node) {
    transport.later(
        millis,
        () -> {
          if (!closed) {
            probe(node, Math.min(2 * millis, PAUSE_MILLIS_MAX));
          }
        });
  }

  private void probe(Node node, long nextPauseMillis) {
    var _ =
        transport
            .probe(node, READINESS, PROBE_MILLIS_MAX)
            .handle((response, failure) -> {
              // A 4xx counts as up: it may come from a proxy that doesn't know the path.
              if (response != null && response.status() < 500) {
                node.markUp();
              } else {
                probeAfter(nextPauseMillis, node);
              }
              return node;
            });
  }

  /** Stops all further requests and probes. */
  void close() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }
}
