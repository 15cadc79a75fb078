package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Linearizable;
import io.tidemark.jepsen.client.CallResult;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Uses namespace rules as registers, with reads, writes and compare-and-set on the generation.
 * Names change periodically, because a call with an unknown outcome stays pending as long as its
 * name is used, which slows the linearizability search.
 */
final class Namespaces implements Workload {
  private static final int KEYS = 3;
  private static final int CALLS_PER_KEY = 80;

  private final AtomicLong calls = new AtomicLong();
  private final Map<String, Long> lastSeen = new ConcurrentHashMap<>();

  @Override
  public String name() {
    return "namespaces";
  }

  @Override
  public List<Rule> namespaces() {
    return List.of();
  }

  @Override
  public void step(Session session) {
    long call = calls.getAndIncrement();
    String key =
        "reg-%d-%d".formatted(call / (KEYS * CALLS_PER_KEY), session.random().nextInt(KEYS));
    switch (session.random().nextInt(3)) {
      case 0 -> read(session, key);
      case 1 -> write(session, key, "w" + call);
      default -> {
        Long seen = lastSeen.get(key);
        if (seen == null) {
          read(session, key);
        } else {
          compareAndSet(session, key, seen, "c" + call);
        }
      }
    }
  }

  private static String path(String key) {
    return "/v1/namespaces/" + key;
  }

  private static ObjectNode request(String key) {
    return Calls.object().put("key", key);
  }

  private static String rule(String text) {
    return Calls.object().put("kind", "ulid").put("description", text).toString();
  }

  private void read(Session session, String key) {
    session.call(
        "read",
        request(key),
        client -> client.get(path(key)),
        reply ->
            reply.body().path("code").asString().equals("namespace_not_found")
                ? request(key).put("generation", 0).put("text", "")
                : seen(key, reply));
  }

  private void write(Session session, String key, String text) {
    session.call(
        "write",
        request(key).put("text", text),
        client -> client.put(path(key), rule(text), null),
        reply -> seen(key, reply));
  }

  private void compareAndSet(Session session, String key, long expected, String text) {
    session.call(
        "cas",
        request(key).put("expected", expected).put("text", text),
        client -> client.put(path(key), rule(text), expected),
        reply -> {
          if (reply.body().path("code").asString().equals("precondition_failed")) {
            return request(key).put("held", false);
          }
          ObjectNode changed = seen(key, reply);
          return changed == null ? null : changed.put("held", true);
        });
  }

  private @Nullable ObjectNode seen(String key, CallResult reply) {
    JsonNode body = reply.body();
    if (!reply.isOk() || !body.path("generation").isIntegralNumber()) {
      return null;
    }
    long generation = body.path("generation").asLong();
    lastSeen.put(key, generation);
    return request(key)
        .put("generation", generation)
        .put("text", body.path("description").asString());
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Linearizable());
  }
}
