package io.tidemark.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The result of {@link TidemarkClient#health}.
 *
 * @param fault why the client can't use the cluster; empty if it can
 * @param nodes for each address: {@code ready}, {@code not ready}, {@code no response}, or an
 *     unexpected HTTP status
 */
public record ClientHealth(Optional<String> fault, Map<String, String> nodes) {
  private static final long STEP_MILLIS_MAX = 2_000;
  private static final ClientRequest CALLER = ClientRequest.get("/v1/caller");

  public ClientHealth {
    nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
  }

  static ClientHealth check(Transport transport, Nodes nodes) {
    if (nodes.isClosed()) {
      return new ClientHealth(Optional.of("the client was closed"), Map.of());
    }
    if (!transport.isRemote()) {
      return new ClientHealth(Optional.empty(), Map.of());
    }
    Map<Node, CompletableFuture<Integer>> probes = new HashMap<>();
    for (Node node : nodes.all()) {
      probes.put(
          node,
          transport
              .probe(node, Nodes.READINESS, STEP_MILLIS_MAX)
              .handle((response, _) -> response == null ? 0 : response.status()));
    }
    Map<String, String> states = new HashMap<>();
    List<Node> candidates = new ArrayList<>();
    probes.forEach((node, probe) -> {
      int status = probe.join();
      states.put(node.toString(), describe(status));
      // A 4xx may come from a proxy that doesn't know the path, so the next request decides.
      if (status != 0 && status < 500) {
        candidates.add(Node.at(node.toString()));
      }
    });
    return new ClientHealth(
        candidates.isEmpty() ? Optional.of("no node is ready") : refusal(transport, candidates),
        states);
  }

  /** Works on copies of the nodes, so that the check doesn't change where calls go. */
  private static Optional<String> refusal(Transport transport, List<Node> candidates) {
    Nodes ready = new Nodes(candidates, transport);
    try {
      Waiting.await(RetryingCall.send(transport, ready, CALLER, STEP_MILLIS_MAX, body -> body));
      return Optional.empty();
    } catch (TidemarkException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } finally {
      ready.close();
    }
  }

  private static String describe(int status) {
    return switch (status) {
      case 0 -> "no response";
      case 200 -> "ready";
      case 503 -> "not ready";
      default -> "status " + status;
    };
  }
}
