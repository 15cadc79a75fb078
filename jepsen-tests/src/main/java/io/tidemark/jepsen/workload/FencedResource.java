package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.history.Operation;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** A resource protected by a lease. It accepts a write only if it has seen no newer token. */
final class FencedResource {
  private final Map<String, Long> fences = new HashMap<>();

  /** Accepts or rejects a write, and records the decisions in order. */
  synchronized void write(Session session, String lease, String holder, long token) {
    boolean taken = fences.getOrDefault(lease, 0L) <= token;
    if (taken) {
      fences.put(lease, token);
    }
    ObjectNode decided =
        Calls.object()
            .put("lease", lease)
            .put("holder", holder)
            .put("token", token)
            .put("taken", taken);
    session.record("write", Operation.Type.OK, session.node().name(), decided, null);
  }
}
