package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Undone;
import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Orders with external steps that must be compensated on abort. Some are committed, some are
 * voided, and some are abandoned and expire.
 */
final class Orders implements Workload {
  private static final String LINE = "o-receipts";
  private static final int STEPS_MAX = 3;

  /** One in this many steps is an order, because the participants handle few calls at a time. */
  private static final int EVERY = 20;

  private volatile @Nullable String receiver;
  private @Nullable Participants participants;
  private int orders;

  @Override
  public String name() {
    return "orders";
  }

  @Override
  public List<Rule> namespaces() {
    return List.of(new Rule(LINE, "{\"kind\":\"sequence\"}"));
  }

  @Override
  public void step(Session session) {
    String url = receiver;
    if (url == null || session.random().nextInt(EVERY) != 0) {
      Calls.generate(session, LINE, 1);
    } else {
      order(session, url, next());
    }
  }

  private synchronized String next() {
    return "order-" + ++orders;
  }

  private static void order(Session session, String url, String id) {
    int steps = 1 + session.random().nextInt(STEPS_MAX);
    ObjectNode body = Calls.object().put("ttl", "10s");
    body.putArray("reserve").addObject().put("namespace", LINE);
    ArrayNode compensations = body.putArray("compensations");
    for (int step = 1; step <= steps; step++) {
      ObjectNode request = Calls.object().put("order", id).put("step", step);
      compensations.addObject().put("url", url).set("body", request);
    }
    ObjectNode order = Calls.object().put("order", id).put("steps", steps);
    String path = "/v1/transactions/" + id;
    CallResult opened =
        session.call(
            "open-order",
            order,
            client -> client.put(path, body.toString(), null),
            reply -> reply.isOk() ? order : null);
    int end = session.random().nextInt(3);
    if (opened.isOk() && end > 0) {
      String as = end == 1 ? "commit" : "void";
      session.call(
          as + "-order",
          order,
          client -> client.post(path + "/" + as, "{}"),
          reply -> reply.isOk() ? order : null);
    }
  }

  /** Allows the cluster to call the participants, and records their responses. */
  @Override
  public Operator operator() {
    return (db, session) -> {
      Participants open = participants;
      if (open == null) {
        open = Participants.begin();
        participants = open;
      }
      if (receiver == null) {
        String url = "http://%s:%d/undo".formatted(db.clientHost(), open.port());
        CallResult allowed =
            session
                .node()
                .client()
                .put("/v1/destinations/participants", "{\"url\":\"%s\"}".formatted(url), null);
        receiver = allowed.isOk() ? url : null;
      }
      open.takeResponses()
          .forEach(undone ->
              session.record("undo", Operation.Type.OK, session.node().name(), undone, null));
    };
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Undone());
  }
}
