package io.tidemark.jepsen.workload;

import io.tidemark.jepsen.client.CallResult;
import io.tidemark.jepsen.client.RedisClient;
import java.time.LocalDate;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Calls that several workloads make. */
final class Calls {
  private static final JsonMapper JSON = new JsonMapper();

  private Calls() {}

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  /** Requests IDs from a namespace. */
  static CallResult generate(Session session, String namespace, int count) {
    return generate(session, namespace, object().put("namespace", namespace), count);
  }

  /** Requests IDs of a format, without a namespace. */
  static CallResult generateFormat(Session session, String format, int count) {
    return generate(session, format, object().put("format", format), count);
  }

  /** Requests one ID for a document of the given date. */
  static CallResult generateDated(Session session, String namespace, LocalDate date) {
    ObjectNode body = object().put("namespace", namespace).put("date", date.toString());
    return generate(session, namespace, body, 1);
  }

  private static CallResult generate(Session session, String line, ObjectNode body, int count) {
    body.put("count", count);
    return session.call(
        "generate",
        object().put("line", line).put("count", count),
        client -> client.post("/generate", body.toString()),
        reply -> ids(reply, line));
  }

  /** Requests IDs from a plain sequence with Redis' {@code INCRBY}. */
  static CallResult increment(Session session, String namespace, int count) {
    return increment(session, namespace, count, redis -> redis.increment(namespace, count));
  }

  private static CallResult increment(
      Session session, String line, int count, Function<RedisClient, CallResult> command) {
    return session.call(
        "generate",
        object().put("line", line).put("count", count),
        _ -> command.apply(session.lastNode().redis()),
        reply -> {
          if (!reply.isOk()) {
            return null;
          }
          ObjectNode result = object().put("line", line);
          long last = reply.body().asLong();
          LongStream.rangeClosed(last - count + 1, last).forEach(result.putArray("ids")::add);
          return result;
        });
  }

  /** Requests IDs from an unprinted series, which the history shows as a line of its own. */
  static CallResult takeFromSeries(
      Session session, String namespace, String series, int count, boolean overRedis) {
    String line = namespace + "/" + series;
    return overRedis
        ? increment(session, line, count, redis -> redis.increment(namespace, series, count))
        : generate(
            session, line, object().put("namespace", namespace).put("series", series), count);
  }

  /** Requests one ID for a new ref. A retry gets another, so that it is never a replay. */
  static CallResult generateWithNewRef(Session session, String namespace) {
    ObjectNode body = object().put("namespace", namespace).put("count", 1);
    return session.call(
        "generate",
        object().put("line", namespace).put("count", 1),
        client ->
            client.post("/generate", body.put("ref", UUID.randomUUID().toString()).toString()),
        reply -> ids(reply, namespace));
  }

  /** Adds to a request where its change is in force; null if the request failed. */
  static @Nullable JsonNode propagation(ObjectNode request, CallResult reply) {
    if (!reply.isOk()) {
      return null;
    }
    ObjectNode result = request.deepCopy();
    result.set("in_force_on", reply.body().path("in_force_on"));
    ArrayNode holding = result.putArray("still_holding");
    reply.body().path("still_holding").forEach(node -> holding.add(node.path("node").asString()));
    return result;
  }

  private static @Nullable JsonNode ids(CallResult reply, String line) {
    return reply.isOk() ? object().put("line", line).set("ids", reply.body().path("ids")) : null;
  }

  /** Returns the body of a request that ends what an opening began, with its attempt if known. */
  static ObjectNode attemptOf(CallResult opening) {
    return opening.isOk() && opening.body().hasNonNull("attempt")
        ? object().put("attempt", opening.body().path("attempt").asString())
        : object();
  }
}
