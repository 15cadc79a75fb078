package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.client.CallResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Workers that print a transaction's number in advance and stall until it has expired. Another
 * worker opens it again, and then both commit their own attempt.
 */
final class StalledWorkers {
  private static final Duration STALL = Duration.ofSeconds(3);

  private record Worker(String id, String attempt, JsonNode printed, long openedNanos) {
    boolean hasStalled() {
      return System.nanoTime() - openedNanos > STALL.toNanos();
    }
  }

  private final String namespace;
  private final AtomicInteger transactions = new AtomicInteger();
  private final Deque<Worker> stalled = new ArrayDeque<>();

  StalledWorkers(String namespace) {
    this.namespace = namespace;
  }

  void step(Session session) {
    Worker late = wake();
    if (late == null) {
      Worker worker = open(session, "stalled-" + transactions.incrementAndGet(), "1s");
      if (worker != null) {
        stall(worker);
      }
      return;
    }
    Worker next = open(session, late.id(), "1h");
    commit(session, late);
    if (next != null) {
      commit(session, next);
    }
  }

  private synchronized void stall(Worker worker) {
    stalled.add(worker);
  }

  private synchronized @Nullable Worker wake() {
    return !stalled.isEmpty() && stalled.getFirst().hasStalled() ? stalled.removeFirst() : null;
  }

  /** Returns null on failure, or if the node's version does not support attempts. */
  private @Nullable Worker open(Session session, String id, String ttl) {
    ObjectNode body = Calls.object().put("ttl", ttl);
    body.putArray("reserve").addObject().put("namespace", namespace).put("number_at", "reserve");
    CallResult reply =
        session.call(
            "reserve",
            Calls.object().put("document", id),
            client -> client.put("/v1/transactions/" + id, body.toString(), null),
            result -> result.isOk() ? Calls.object().put("document", id) : null);
    return reply.isOk() && reply.body().hasNonNull("attempt")
        ? new Worker(id, reply.body().path("attempt").asString(), ids(reply), System.nanoTime())
        : null;
  }

  private static void commit(Session session, Worker worker) {
    String body = Calls.object().put("attempt", worker.attempt()).toString();
    session.call(
        "number",
        Calls.object().put("document", worker.id()).put("count", 1),
        client -> client.post("/v1/transactions/%s/commit".formatted(worker.id()), body),
        reply ->
            reply.isOk()
                ? Calls.object()
                    .put("document", worker.id())
                    .set("printed", worker.printed())
                    .set("ids", ids(reply))
                : null);
  }

  private static JsonNode ids(CallResult reply) {
    return reply.body().path("reserved").path(0).path("ids");
  }
}
