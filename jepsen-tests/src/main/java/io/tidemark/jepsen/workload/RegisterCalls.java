package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.LineAudit;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.NodeClient;
import io.tidemark.jepsen.history.Operation;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls for the documents of one line, recorded for the {@code register} checker.
 *
 * @param series empty if the namespace has none
 */
record RegisterCalls(String namespace, String series) {
  private static final int AUDIT_TRIES = 3;

  String path(String rest) {
    return "/v1/namespaces/" + namespace + rest;
  }

  /** Returns the fields that select this line in a request. */
  ObjectNode selector() {
    ObjectNode body = Calls.object().put("namespace", namespace);
    return series.isEmpty() ? body : body.put("series", series);
  }

  /** Returns an operation's value for a ref or a transaction. */
  ObjectNode document(String owner) {
    return selector().put("document", owner);
  }

  /** Requests the ID of a ref. Returns null on failure. */
  @Nullable String issue(Session session, String ref) {
    String body = selector().put("ref", ref).toString();
    CallResult result =
        session.call(
            "issue",
            document(ref),
            client -> client.post("/generate", body),
            reply -> reply.isOk() ? document(ref).put("id", idOf(reply)) : null);
    return result.isOk() ? idOf(result) : null;
  }

  private static String idOf(CallResult reply) {
    return reply.body().path("ids").path(0).asString(reply.body().path("id").asString());
  }

  void cancel(Session session, String ref) {
    sendCancel(
        session, ref, "/refs/" + ref + "/cancel", Calls.object().put("reason", "wrong amount"));
  }

  void cancelById(Session session, String ref, String id) {
    sendCancel(
        session,
        ref,
        "/documents/cancel",
        Calls.object().put("id", id).put("reason", "wrong address"));
  }

  void cancelByImport(Session session, String ref, String id) {
    ObjectNode body = Calls.object().put("update", true);
    body.putArray("documents").addObject().put("id", id).put("state", "cancelled");
    sendCancel(session, ref, "/documents/import", body);
  }

  private void sendCancel(Session session, String ref, String resource, ObjectNode body) {
    session.call(
        "cancel",
        document(ref),
        client -> client.post(path(resource), body.toString()),
        reply -> reply.isOk() ? document(ref) : null);
  }

  /** Requests a credit note for a document of this line. */
  void correct(Session session, String ref, String original) {
    String body = selector().put("ref", ref).put("corrects", original).toString();
    session.call(
        "correct",
        document(ref),
        client -> client.post("/generate", body),
        reply ->
            reply.isOk() ? document(ref).put("id", idOf(reply)).put("corrects", original) : null);
  }

  void explain(Session session, String id) {
    String body = Calls.object().put("first", id).put("reason", "a deleted draft").toString();
    session.call(
        "explain",
        selector().put("id", id),
        client -> client.post(path("/gaps/explain"), body),
        reply -> reply.isOk() ? selector().put("id", id) : null);
  }

  CallResult importOne(Session session, String ref, String id) {
    ObjectNode body = Calls.object();
    body.putArray("documents").addObject().put("id", id).put("ref", ref);
    return session.call(
        "import",
        document(ref).put("id", id),
        client -> client.post(path("/documents/import"), body.toString()),
        reply -> reply.isOk() ? document(ref).put("id", id) : null);
  }

  /** Records the register of a namespace that is not a sequence. */
  void auditRegister(Session session) {
    for (int i = 0; i < AUDIT_TRIES; i++) {
      ObjectNode audit = selector();
      if (readRegister(session.node().client(), audit)) {
        session.record("audit", Operation.Type.OK, session.node().name(), audit, null);
        return;
      }
    }
  }

  /**
   * Records the register and the gap report of a gapless line. The mark is the value of a last
   * document, so it doesn't depend on either. A request that timed out may still take effect
   * between the reads, so they are repeated if the report changes or doesn't end at the mark.
   */
  void auditLine(Session session) {
    NodeClient client = session.node().client();
    for (int i = 1; i <= AUDIT_TRIES; i++) {
      String last = issue(session, "last-%s-%d".formatted(series, i));
      if (last == null) {
        continue;
      }
      ObjectNode audit = selector().put("mark", LineAudit.valueOf(last));
      ObjectNode again = audit.deepCopy();
      if (readGaps(client, audit)
          && readRegister(client, audit)
          && readGaps(client, again)
          && (i == AUDIT_TRIES || isSettled(audit, again))) {
        session.record("audit", Operation.Type.OK, session.node().name(), audit, null);
        return;
      }
    }
  }

  private static boolean isSettled(ObjectNode audit, ObjectNode again) {
    return audit.path("issued").equals(again.path("issued"))
        && audit.path("gaps").equals(again.path("gaps"))
        && LineAudit.reportedTotal(audit) == audit.path("mark").asLong();
  }

  private boolean readRegister(NodeClient client, ObjectNode audit) {
    ArrayNode rows = audit.putArray("documents");
    return readPages(
        client,
        "/documents",
        page ->
            copy(
                page.path("documents"),
                rows,
                "id",
                "ref",
                "transaction",
                "state",
                "corrects",
                "corrected_by"));
  }

  private boolean readGaps(NodeClient client, ObjectNode audit) {
    ArrayNode gaps = audit.putArray("gaps");
    return readPages(
        client,
        "/gaps",
        page -> {
          audit.put("issued", page.path("issued").asLong());
          audit.put("unconfirmed", page.path("unconfirmed").asLong(0));
          audit.put("explained", page.path("explained").asLong());
          audit.put("unexplained", page.path("unexplained").asLong());
          audit.put("external", page.path("external").asLong());
          copy(page.path("gaps"), gaps, "first", "last", "count", "cause", "explained");
        });
  }

  private static void copy(JsonNode rows, ArrayNode into, String... fields) {
    rows.forEach(row -> into.add(((ObjectNode) row).retain(fields)));
  }

  private boolean readPages(NodeClient client, String resource, Consumer<JsonNode> reader) {
    String first = path(resource) + "?limit=1000" + (series.isEmpty() ? "" : "&series=" + series);
    CallResult page = client.get(first);
    while (page.isOk()) {
      reader.accept(page.body());
      if (!page.body().hasNonNull("next_page_token")) {
        return true;
      }
      page = client.get(first + "&page_token=" + page.body().path("next_page_token").asString());
    }
    System.err.printf("GET %s failed: %s%n", first, page.error());
    return false;
  }
}
