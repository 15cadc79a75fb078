package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Archived;
import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Durable;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Clients create refs, open transactions, idempotency keys and API keys. A reader looks up those
 * whose creation has no response yet. At the end, everything that anyone saw is looked up again.
 */
final class Receipts implements Workload {

  private static final String LINE = "receipts";
  private static final String GENERATE = "/generate";
  private static final String UUID = "{\"format\":\"uuid4\"}";
  private static final String RESERVE =
      """
      {"ttl":"24h","reserve":[{"namespace":"receipts","count":1,"number_at":"reserve"}]}\
      """;
  private static final int FINAL_TRIES = 3;

  private final AtomicInteger created = new AtomicInteger();
  private final Set<Lookup> inFlight = ConcurrentHashMap.newKeySet();
  private final Queue<Lookup> seen = new ConcurrentLinkedQueue<>();

  /** A request that shows a receipt, and the JSON pointer to what must never change. */
  private record Lookup(String name, String pointer, Function<NodeClient, CallResult> request) {}

  @Override
  public String name() {
    return "receipts";
  }

  @Override
  public boolean archives() {
    return true;
  }

  @Override
  public List<Rule> namespaces() {
    return List.of(new Rule(LINE, "{\"kind\":\"sequence\",\"mode\":\"gapless\"}"));
  }

  @Override
  public void step(Session session) {
    int number = created.getAndIncrement();
    switch (number % 10) {
      case 0 -> apiKey(session, "api-key-" + number);
      case 1, 6 -> idempotencyKey(session, "idempotency-key-" + number);
      case 2, 7 -> transaction(session, "transaction-" + number);
      case 3 -> Calls.generateFormat(session, "uuid7", 1);
      default -> ref(session, "ref-" + number);
    }
  }

  private void ref(Session session, String name) {
    String body = Calls.object().put("namespace", LINE).put("ref", name).toString();
    String path = "/v1/namespaces/%s/refs/%s".formatted(LINE, name);
    create(
        session,
        client -> client.post(GENERATE, body),
        new Lookup(name, "/id", client -> client.get(path)));
  }

  private void transaction(Session session, String name) {
    String path = "/v1/transactions/" + name;
    create(
        session,
        client -> client.put(path, RESERVE, null),
        new Lookup(name, "/reserved/0/ids/0", client -> client.get(path)));
  }

  private void idempotencyKey(Session session, String name) {
    see(session, new Lookup(name, "/id", client -> client.postIdempotent(GENERATE, UUID, name)));
  }

  private void apiKey(Session session, String name) {
    CallResult made =
        send(
            session,
            Durable.SEE,
            new Lookup(
                name,
                "/id",
                client -> client.post("/v1/keys", "{\"grants\":[{\"role\":\"admin\"}]}")));
    if (made.isOk()) {
      String secret = made.body().path("key").asString();
      String path = "/v1/keys/" + made.body().path("id").asString();
      seen.add(new Lookup(name, "/id", client -> client.withKey(secret).get(path)));
    }
  }

  private void create(Session session, Function<NodeClient, CallResult> request, Lookup lookup) {
    inFlight.add(lookup);
    if (send(session, Durable.SEE, new Lookup(lookup.name(), lookup.pointer(), request)).isOk()) {
      seen.add(lookup);
    }
    inFlight.remove(lookup);
  }

  @Override
  public Operator operator() {
    return (_, session) -> List.copyOf(inFlight).forEach(lookup -> see(session, lookup));
  }

  private void see(Session session, Lookup lookup) {
    if (send(session, Durable.SEE, lookup).isOk()) {
      seen.add(lookup);
    }
  }

  private static CallResult send(Session session, String f, Lookup lookup) {
    ObjectNode receipt = Calls.object().put("receipt", lookup.name());
    return session.call(
        f,
        receipt,
        lookup.request(),
        reply ->
            reply.isOk()
                ? receipt.deepCopy().put("id", reply.body().at(lookup.pointer()).asString())
                : null);
  }

  @Override
  public void finish(Session session) {
    int failuresInARow = 0;
    while (!seen.isEmpty() && failuresInARow < FINAL_TRIES) {
      CallResult result = send(session, Durable.RECALL, seen.element());
      if (result.isOk() || result.status() / 100 == 4) {
        seen.remove();
        failuresInARow = 0;
      } else {
        failuresInARow++;
      }
    }
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Durable(), new Archived());
  }
}
