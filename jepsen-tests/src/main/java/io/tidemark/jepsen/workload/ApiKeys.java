package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Revoked;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Clients request IDs with API keys that are continually created, rotated and revoked. They keep
 * trying invalidated keys for a long time.
 */
final class ApiKeys implements Workload {
  private static final String PATH = "/v1/keys";
  private static final String LINE = "u-by-key";
  private static final int KEYS_MAX = 40;
  private static final int COUNT_MAX = 20;
  private static final String GRANTS =
      "{\"grants\":[{\"role\":\"issuer\",\"namespaces\":[\"%s\"]}]}".formatted(LINE);

  private final List<Held> keys = new ArrayList<>();
  private int made;

  /**
   * A secret that a client holds.
   *
   * @param name stands for the secret in the history, which must not contain secrets
   */
  private record Held(String name, String id, String text) {}

  @Override
  public String name() {
    return "keys";
  }

  @Override
  public List<Rule> namespaces() {
    return List.of(new Rule(LINE, "{\"kind\":\"sequence\"}"));
  }

  @Override
  public void step(Session session) {
    SplittableRandom random = session.random();
    Held key = any(random);
    int what = random.nextInt(60);
    if (key == null || what == 0) {
      keep(
          session.call(
              "make-key", Calls.object(), c -> c.post(PATH, GRANTS), ApiKeys::historyValue));
    } else if (what == 1) {
      keep(invalidate(session, "rotate-key", key));
    } else if (what == 2) {
      invalidate(session, "revoke-key", key);
    } else if (what < 40) {
      use(session, key);
    } else {
      Calls.generate(session, LINE, random.nextInt(1, COUNT_MAX + 1));
    }
  }

  private synchronized @Nullable Held any(SplittableRandom random) {
    return keys.isEmpty() ? null : keys.get(random.nextInt(keys.size()));
  }

  private synchronized void keep(CallResult reply) {
    String text = reply.body().path("key").asString();
    if (reply.isOk() && !text.isEmpty()) {
      if (keys.size() >= KEYS_MAX) {
        keys.removeFirst();
      }
      keys.add(new Held("k" + ++made, reply.body().path("id").asString(), text));
    }
  }

  private static @Nullable JsonNode historyValue(CallResult reply) {
    return reply.isOk() ? Calls.object().put("id", reply.body().path("id").asString()) : null;
  }

  /** Invalidates a secret and records which nodes confirmed that. */
  private static CallResult invalidate(Session session, String f, Held key) {
    ObjectNode request = Calls.object().put("key", key.name());
    String path = PATH + "/" + key.id();
    return session.call(
        f,
        request,
        client ->
            f.equals("revoke-key") ? client.delete(path) : client.post(path + "/rotate", "{}"),
        reply -> Calls.propagation(request, reply));
  }

  private static void use(Session session, Held key) {
    ObjectNode request = Calls.object().put("key", key.name());
    session.call(
        "use-key",
        request,
        client ->
            client
                .withKey(key.text())
                .post("/generate", "{\"namespace\":\"%s\",\"count\":1}".formatted(LINE)),
        reply -> reply.isOk() ? request : null);
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), new Revoked());
  }
}
