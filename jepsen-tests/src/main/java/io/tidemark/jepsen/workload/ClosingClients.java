package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.client.CallResult;
import java.time.LocalDate;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of the {@code documents} workload that closes one day after another, while other clients
 * number documents of those days and put the rule without its closing date.
 */
final class ClosingClients {
  private static final String NAMESPACE = "d-books";
  private static final String PATH = "/v1/namespaces/" + NAMESPACE;
  private static final String FIRST_DAY = "1980-01-01";

  static final Workload.Rule RULE = new Workload.Rule(NAMESPACE, rule().toString());

  private final AtomicInteger documents = new AtomicInteger();

  private static ObjectNode rule() {
    return Calls.object().put("kind", "sequence").put("mode", "gapless");
  }

  void step(Session session) {
    CallResult stored = session.node().service().get(PATH);
    if (!stored.isOk()) {
      return;
    }
    LocalDate closed = LocalDate.parse(stored.body().path("closed_through").asString(FIRST_DAY));
    switch (session.random().nextInt(6)) {
      // The condition keeps a delayed request from moving the date back.
      case 0 ->
          put(
              session,
              rule().put("closed_through", closed.plusDays(1).toString()),
              stored.body().path("generation").asLong());
      case 1 -> put(session, rule().put("description", closed.toString()), null);
      default -> backdate(session, closed.plusDays(session.random().nextInt(2)));
    }
  }

  private static void put(Session session, ObjectNode rule, @Nullable Long generation) {
    session.call(
        "put-books",
        rule,
        client -> client.put(PATH, rule.toString(), generation),
        reply -> reply.isOk() ? rule : null);
  }

  private void backdate(Session session, LocalDate day) {
    ObjectNode body =
        Calls.object()
            .put("namespace", NAMESPACE)
            .put("ref", "late-" + documents.incrementAndGet())
            .put("date", day.toString());
    session.call(
        "backdate",
        body,
        client -> client.post("/generate", body.toString()),
        reply -> reply.isOk() ? body : null);
  }
}
