package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Revoked;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * An operator revokes keys and deletes namespaces that every node has cached, and clients keep
 * trying them for minutes. Clients request random IDs, which need no reservation, so only the
 * change itself or an expired confirmation can stop a node that is cut off.
 */
final class Changes implements Workload {
  /** The operator ends the oldest of these every two seconds. */
  private static final int LIVE = 12;

  private static final int ENDED_MAX = 60;
  private static final String NAMESPACES = "/v1/namespaces/";

  /** The ended pairs, followed by the live ones. */
  private final List<Pair> pairs = new ArrayList<>();

  private final ArrayDeque<Pair> live = new ArrayDeque<>();
  private int made;

  /**
   * A namespace and a key that are created and ended together.
   *
   * @param name the namespace's name, which also stands for the key in the history
   */
  private record Pair(String name, String keyId, String keyText) {
    ObjectNode key() {
      return Calls.object().put("key", "key-of-" + name);
    }

    ObjectNode namespace() {
      return Calls.object().put("namespace", name);
    }
  }

  @Override
  public String name() {
    return "changes";
  }

  @Override
  public List<Rule> namespaces() {
    return List.of();
  }

  @Override
  public void step(Session session) {
    Pair pair = any(session.random());
    int what = session.random().nextInt(10);
    if (pair == null || what == 0) {
      Calls.generateFormat(session, "uuid7", 1);
    } else if (what < 5) {
      session.call(
          "use-key",
          pair.key(),
          client -> client.withKey(pair.keyText()).post("/generate", "{\"format\":\"uuid4\"}"),
          reply -> reply.isOk() ? pair.key() : null);
    } else {
      session.call(
          "use-namespace",
          pair.namespace(),
          client -> client.post("/generate", pair.namespace().toString()),
          reply -> reply.isOk() ? pair.namespace() : null);
    }
  }

  private synchronized @Nullable Pair any(SplittableRandom random) {
    return pairs.isEmpty() ? null : pairs.get(random.nextInt(pairs.size()));
  }

  @Override
  public Operator operator() {
    return (_, session) -> {
      if (live.size() == LIVE) {
        end(session, live.remove());
      }
      prepare(session.node().service());
    };
  }

  @Override
  public void prepare(NodeClient client) {
    for (int missing = LIVE - live.size(); missing > 0; missing--) {
      create(client);
    }
  }

  private void create(NodeClient client) {
    String name = "c-" + ++made;
    if (!client.put(NAMESPACES + name, "{\"kind\":\"uuid4\"}", null).isOk()) {
      return;
    }
    CallResult key = client.post("/v1/keys", "{\"grants\":[{\"role\":\"issuer\"}]}");
    if (key.isOk()) {
      keep(new Pair(name, key.body().path("id").asString(), key.body().path("key").asString()));
    }
  }

  private synchronized void keep(Pair pair) {
    live.add(pair);
    pairs.add(pair);
    if (pairs.size() > LIVE + ENDED_MAX) {
      pairs.removeFirst();
    }
  }

  private static void end(Session session, Pair pair) {
    session.call(
        "revoke-key",
        pair.key(),
        client -> client.delete("/v1/keys/" + pair.keyId()),
        reply -> Calls.propagation(pair.key(), reply));
    session.call(
        "delete-namespace",
        pair.namespace(),
        client -> client.delete(NAMESPACES + pair.name()),
        reply -> Calls.propagation(pair.namespace(), reply));
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), new Revoked());
  }
}
