package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.LineAudit;
import io.tidemark.jepsen.client.CallResult;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of the {@code documents} workload that uses UUIDs and series. Clients issue, cancel,
 * correct and import the same refs concurrently, and import values on both sides of the mark.
 */
final class RegisterClients {
  private static final RegisterCalls PAYMENTS = new RegisterCalls("d-payments", "");
  private static final String BRANCHES = "d-branches";

  /** Series that would print the same text if case or separators were mishandled. */
  private static final List<RegisterCalls> LINES =
      List.of(
          new RegisterCalls(BRANCHES, "a"),
          new RegisterCalls(BRANCHES, "A"),
          new RegisterCalls(BRANCHES, "a-1"));

  static final List<Workload.Rule> RULES =
      List.of(
          ClosingClients.RULE,
          new Workload.Rule(PAYMENTS.namespace(), "{\"kind\":\"uuid7\"}"),
          new Workload.Rule(
              BRANCHES,
              "{\"kind\":\"sequence\",\"mode\":\"gapless\",\"template\":\"B-{series}-{seq:12}\"}"));

  /** The number of recent documents whose requests are repeated. */
  private static final int RECENT = 40;

  /** How far below or above the last known value an import or a continuation lies, at most. */
  private static final int NEAR = 4;

  private final ClosingClients closings = new ClosingClients();
  private final AtomicInteger documents = new AtomicInteger();
  private final AtomicLongArray lastValues = new AtomicLongArray(LINES.size());

  void step(Session session) {
    SplittableRandom random = session.random();
    if (random.nextInt(12) == 0) {
      closings.step(session);
      return;
    }
    int document = document(random);
    // The document's number decides its line, so that repeated requests agree.
    int index = document % (LINES.size() + 1);
    boolean payment = index == LINES.size();
    RegisterCalls line = payment ? PAYMENTS : LINES.get(index);
    String ref = "doc-" + document;
    int choice = random.nextInt(20);
    if (choice < 4) {
      transact(session, line, "deal-" + document);
    } else if (choice < 7) {
      line.cancel(session, ref);
    } else if (choice < 11 && !payment) {
      long value = valueNearMark(index, random);
      if (line.importOne(session, ref, idOf(line, value)).isOk() && value > 1) {
        line.explain(session, idOf(line, value - 1)); // The import may have skipped it.
      }
    } else if (choice == 11 && !payment) {
      continueAfter(session, line, idOf(line, valueNearMark(index, random)));
    } else if (choice == 11) {
      transactWithoutItems(session);
    } else {
      String id = line.issue(session, ref);
      if (id != null && !payment) {
        lastValues.accumulateAndGet(index, LineAudit.valueOf(id), Math::max);
      }
      if (id != null && choice < 15) {
        amend(session, line, ref, id);
      }
    }
  }

  private static void amend(Session session, RegisterCalls line, String ref, String id) {
    switch (session.random().nextInt(line.equals(PAYMENTS) ? 2 : 3)) {
      case 0 -> line.correct(session, "credit-" + ref, id);
      case 1 -> line.cancelById(session, ref, id);
      default -> line.cancelByImport(session, ref, id);
    }
  }

  private int document(SplittableRandom random) {
    int last = documents.get();
    return last == 0 || random.nextInt(3) == 0
        ? documents.incrementAndGet()
        : last - random.nextInt(Math.min(last, RECENT));
  }

  private long valueNearMark(int index, SplittableRandom random) {
    return Math.max(1, lastValues.get(index) + random.nextInt(-NEAR, NEAR + 1));
  }

  private static String idOf(RegisterCalls line, long value) {
    return "B-%s-%012d".formatted(line.series(), value);
  }

  private static void continueAfter(Session session, RegisterCalls line, String id) {
    String body = Calls.object().put("after", id).toString();
    session.call(
        "continue",
        line.selector().put("after", id),
        client -> client.post(line.path("/continue"), body),
        reply -> reply.isOk() ? line.selector().put("after", id) : null);
  }

  private static void transact(Session session, RegisterCalls line, String id) {
    ObjectNode body = Calls.object().put("ttl", "1h");
    body.putArray("reserve").add(line.selector().put("number_at", "reserve"));
    String path = "/v1/transactions/" + id;
    CallResult opened =
        session.call(
            "reserve",
            line.document(id),
            client -> client.put(path, body.toString(), null),
            reply -> reply.isOk() ? line.document(id) : null);
    if (session.random().nextInt(4) == 0) {
      session.call(
          "void",
          line.document(id),
          client ->
              client.post(
                  path + "/void", Calls.attemptOf(opened).put("reason", "declined").toString()),
          reply -> reply.isOk() ? line.document(id) : null);
    } else {
      session.call(
          "commit",
          line.document(id),
          client -> client.post(path + "/commit", Calls.attemptOf(opened).toString()),
          reply -> reply.isOk() ? line.document(id).put("id", reservedId(reply)) : null);
    }
  }

  private static String reservedId(CallResult reply) {
    return reply.body().path("reserved").path(0).path("ids").path(0).asString();
  }

  /** Opens and commits a transaction whose own generated id is the product. */
  private static void transactWithoutItems(Session session) {
    CallResult opened =
        session.call(
            "open",
            Calls.object(),
            client -> client.post("/v1/transactions", "{}"),
            reply -> reply.isOk() ? Calls.object().set("id", reply.body().path("id")) : null);
    if (opened.isOk()) {
      String id = opened.body().path("id").asString();
      session.call(
          "close",
          Calls.object().put("id", id),
          client -> client.post("/v1/transactions/" + id + "/commit", "{}"),
          reply -> reply.isOk() ? Calls.object().put("id", id) : null);
    }
  }

  void audit(Session session) {
    PAYMENTS.auditRegister(session);
    LINES.forEach(line -> line.auditLine(session));
  }
}
