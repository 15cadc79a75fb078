package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.checker.Accounting;
import io.tidemark.jepsen.checker.Checker;
import io.tidemark.jepsen.checker.Origins;
import io.tidemark.jepsen.checker.Rising;
import io.tidemark.jepsen.checker.Unique;
import io.tidemark.jepsen.client.CallResult;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sequences whose values are all accounted for. Issued values are compared with the registry's
 * ranges, their owners and the high-water mark.
 */
final class Ranges implements Workload {
  private static final List<Rule> NAMESPACES =
      List.of(
          new Rule(Accounting.PREFIX + "one", "{\"kind\":\"sequence\",\"range_size_min\":\"20\"}"),
          new Rule(
              Accounting.PREFIX + "five",
              "{\"kind\":\"sequence\",\"start\":\"5\",\"step\":\"5\",\"range_size_min\":\"50\"}"));
  private static final int COUNT_MAX = 20;

  @Override
  public String name() {
    return "ranges";
  }

  @Override
  public List<Rule> namespaces() {
    return NAMESPACES;
  }

  @Override
  public void step(Session session) {
    SplittableRandom random = session.random();
    String line = NAMESPACES.get(random.nextInt(NAMESPACES.size())).name();
    if (random.nextInt(20) == 0) {
      mark(session, line);
      return;
    }
    CallResult reply = Calls.generate(session, line, random.nextInt(1, COUNT_MAX + 1));
    JsonNode ids = reply.body().path("ids");
    if (reply.isOk() && random.nextInt(20) == 0) {
      String id = ids.path(random.nextInt(ids.size())).asString();
      decode(
          session,
          Calls.object()
              .put("line", line)
              .put("id", id)
              .put("issued_by", session.lastNode().name()));
    }
  }

  private static void mark(Session session, String line) {
    session.call(
        "mark",
        Calls.object().put("line", line),
        client -> client.get("/v1/namespaces/" + line),
        reply -> mark(reply, line));
  }

  private static @Nullable JsonNode mark(CallResult reply, String line) {
    JsonNode mark = reply.body().path("high_water_mark");
    if (!reply.isOk() || !mark.isString()) {
      return null;
    }
    ObjectNode read = Calls.object().put("line", line);
    ArrayNode marks = read.putArray("ids");
    marks.add(mark.asString());
    return read;
  }

  /** Looks up an ID's origin. Every node must report the node that issued it. */
  private static void decode(Session session, ObjectNode request) {
    String path =
        "/v1/ids/%s?namespace=%s"
            .formatted(request.path("id").asString(), request.path("line").asString());
    session.call(
        "decode",
        request,
        client -> client.get(path),
        reply -> {
          if (!reply.isOk()) {
            return null;
          }
          ObjectNode recorded = request.deepCopy();
          recorded.set("first", reply.body().path("range").path("first"));
          recorded.set("end", reply.body().path("range").path("end"));
          recorded.set("node", reply.body().path("node"));
          return recorded;
        });
  }

  @Override
  public List<Checker> checkers() {
    return List.of(new Unique(), new Accounting(), new Origins(), Rising.marks());
  }
}
