package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.OneNumber;
import io.tidemark.jepsen.checker.Register;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.nemesis.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Clients request numbers for documents, by {@code Idempotency-Key}, {@code ref} or transaction.
 * They repeat each request on any node, regardless of earlier responses. {@link RegisterClients}
 * add UUIDs, series, cancellations and imports.
 */
final class Documents implements Workload {
  private static final String LINE = Register.INVOICES;
  private static final String GENERATE = "/generate";
  private static final String TRANSACTIONS = "/v1/transactions/";
  private static final int COUNT_MAX = 3;

  /** How often a step requests IDs that belong to no document. */
  private static final int PLAIN_EVERY = 20;

  /** The number of recent documents whose requests are repeated. */
  private static final int RECENT = 40;

  /** How often a repeated request is for a document of any age, which may be on disk only. */
  private static final int OLD_EVERY = 4;

  /** How often a step simulates a stalled worker. */
  private static final int STALLED_EVERY = 20;

  /** How often a step is one of the {@link RegisterClients}. */
  private static final int REGISTER_EVERY = 3;

  private final RegisterClients registerClients = new RegisterClients();
  private final StalledWorkers stalled = new StalledWorkers(LINE);
  private final boolean refsOnly;
  private int documents;

  /** The documents that the cluster has stored. After an outage, they are a small minority. */
  private final List<Integer> stored = new ArrayList<>();

  private final Set<Integer> storedSet = new HashSet<>();

  private Documents(boolean refsOnly) {
    this.refsOnly = refsOnly;
  }

  static Documents ofAllKinds() {
    return new Documents(false);
  }

  /**
   * Uses only refs. No rule cross-checks their rows, so a node that has lost one can't notice it
   * and halt before a client sees the result.
   */
  static Documents ofRefs() {
    return new Documents(true);
  }

  @Override
  public String name() {
    return refsOnly ? "refs" : "documents";
  }

  @Override
  public boolean supports(Fault.Need need) {
    return need == Fault.Need.RESTORE || !need.restores();
  }

  @Override
  public List<Rule> namespaces() {
    List<Rule> rules = new ArrayList<>(refsOnly ? List.of() : RegisterClients.RULES);
    rules.add(new Rule(LINE, "{\"kind\":\"sequence\",\"mode\":\"gapless\"}"));
    return rules;
  }

  @Override
  public void step(Session session) {
    if (session.random().nextInt(PLAIN_EVERY) == 0) {
      Calls.generateFormat(session, "uuid7", 1); // Shows whether the cluster responds at all.
      return;
    }
    if (!refsOnly && session.random().nextInt(STALLED_EVERY) == 0) {
      stalled.step(session);
      return;
    }
    if (!refsOnly && session.random().nextInt(REGISTER_EVERY) == 0) {
      registerClients.step(session);
      return;
    }
    int document = document(session.random());
    // Derive everything from the document's number, so that repeated requests are identical.
    int count = 1 + document / 4 % COUNT_MAX;
    switch (refsOnly ? 1 : document % 4) {
      case 0 ->
          sendRequest(
              session,
              document,
              Register.KEYED,
              count,
              client -> client.postIdempotent(GENERATE, generate(count, null), "key-" + document));
      case 1 ->
          sendRequest(
              session,
              document,
              "ref-",
              1,
              client -> client.post(GENERATE, generate(1, "ref-" + document)));
      default -> deal(session, document, count, document % 4 == 2);
    }
    if (session.random().nextInt(20) == 0) {
      report(session);
    }
  }

  private synchronized int document(SplittableRandom random) {
    if (documents == 0 || random.nextInt(3) == 0) {
      return ++documents;
    }
    if (random.nextInt(OLD_EVERY) == 0 && !stored.isEmpty()) {
      return stored.get(random.nextInt(stored.size()));
    }
    return documents - random.nextInt(Math.min(documents, RECENT));
  }

  /** Notes a document as stored if the request succeeded, and returns the result. */
  private synchronized CallResult noteStored(int document, CallResult result) {
    if (result.isOk() && storedSet.add(document)) {
      stored.add(document);
    }
    return result;
  }

  private static String generate(int count, @Nullable String ref) {
    ObjectNode body = Calls.object().put("namespace", LINE).put("count", count);
    return (ref == null ? body : body.put("ref", ref)).toString();
  }

  /**
   * Requests a document's numbers and records them under one function name for all request types.
   */
  private void sendRequest(
      Session session,
      int document,
      String prefix,
      int count,
      Function<NodeClient, CallResult> call) {
    String name = prefix + document;
    session.call(
        "number",
        Calls.object().put("document", name).put("count", count),
        client -> noteStored(document, call.apply(client)),
        reply -> numbers(reply, name, reply.body().path("ids")));
  }

  private void deal(Session session, int document, int count, boolean early) {
    String id = "tx-" + document;
    ObjectNode body = Calls.object().put("ttl", "1h");
    ObjectNode item = body.putArray("reserve").addObject();
    item.put("namespace", LINE).put("count", count).put("number_at", early ? "reserve" : "commit");
    String path = TRANSACTIONS + id;
    CallResult opened =
        session.call(
            "reserve",
            Calls.object().put("document", id),
            client -> noteStored(document, client.put(path, body.toString(), null)),
            reply -> reply.isOk() ? Calls.object().put("document", id) : null);
    // Most are committed. Clients may disagree, and only one of them wins.
    if (session.random().nextInt(8) == 0) {
      session.call(
          "void",
          Calls.object().put("document", id),
          client ->
              client.post(
                  path + "/void", Calls.attemptOf(opened).put("reason", "of no use").toString()),
          reply -> reply.isOk() ? Calls.object().put("document", id) : null);
    } else {
      session.call(
          "number",
          Calls.object().put("document", id).put("count", count),
          client -> client.post(path + "/commit", Calls.attemptOf(opened).toString()),
          reply -> numbers(reply, id, reply.body().path("reserved").path(0).path("ids")));
    }
  }

  private static @Nullable JsonNode numbers(CallResult reply, String name, JsonNode ids) {
    if (!reply.isOk()) {
      return null;
    }
    ArrayNode recorded = Calls.object().arrayNode();
    if (ids.isArray()) {
      ids.forEach(recorded::add);
    } else {
      recorded.add(reply.body().path("id").asString());
    }
    return Calls.object().put("document", name).set("ids", recorded);
  }

  private static void report(Session session) {
    session.call(
        "gaps",
        Calls.object(),
        client -> client.get("/v1/namespaces/" + LINE + "/gaps?limit=1"),
        reply ->
            reply.isOk()
                ? Calls.object().put("issued", reply.body().path("issued").asLong(-1))
                : null);
  }

  @Override
  public void finish(Session session) {
    report(session); // In a short run, the clients may have read none.
    if (!refsOnly) {
      new RegisterCalls(LINE, "").auditLine(session);
      registerClients.audit(session);
    }
  }

  @Override
  public List<Checker> checkers() {
    return refsOnly ? List.of(new OneNumber()) : List.of(new OneNumber(), new Register());
  }
}
