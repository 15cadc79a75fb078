package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.http.edge.Answers;
import java.util.List;

/** The operations on the node that receives the request: health, diagnostics and API reference. */
final class NodeCalls {

  private static final String PAGE = "text/html";

  private static final Model HEALTH =
      Model.answer(
          "Health",
          Field.word("status", "up, down", "Matches the HTTP status"),
          Field.text("node", "The node's name"),
          Field.flag("live", "Whether the process is live"),
          Field.flag("ready", "Whether the node can issue IDs"),
          Field.objects(
              "checks",
              Model.answer(
                  "HealthCheck",
                  Field.text("name", "The name of the check"),
                  Field.flag("ok", "Whether the check passed"),
                  Field.text("detail", "What the check found")),
              "The individual checks"));

  private static final Model REQUEST =
      Model.answer(
          "LoggedRequest",
          Field.time("time", "When the response was sent"),
          Field.text("request_id", "The value of the `X-Request-Id` header"),
          Field.text("principal", "The caller").orNull(),
          Field.text("method", "The HTTP method"),
          Field.text("path", "The path, without the query"),
          Field.number("status", "The HTTP status"),
          Field.number("micros", "How long it took").atTimes());

  static final List<Call> ALL =
      List.of(
          health("GET /health", "getHealth", "Check liveness and readiness"),
          health("GET /health/liveness", "getLiveness", "Check whether the process is live"),
          health("GET /health/readiness", "getReadiness", "Check whether the node can issue IDs"),
          Call.of("GET /version", "getVersion", "Get the node's version")
              .gives(
                  // The field named java is left out, because generated Java clients would not
                  // compile.
                  Model.answer(
                      "Version",
                      Field.text("version", "The release"),
                      Field.text("build", "The commit"))),
          Call.of("GET /metrics", "getMetrics", "Get Prometheus metrics").givesText(Answers.PLAIN),
          Call.of("GET /logs", "listRequests", "List the node's recent requests")
              .query(
                  Field.text("request_id", "Only the request with this id"),
                  Field.text("path", "Only requests whose path contains this"),
                  Field.text("status", "Only this status, such as 503 or 5xx"),
                  Field.text("since", "A time, or how long ago, such as 15m"),
                  Usual.limit(9_999))
              .givesLines(REQUEST)
              .givesText(PAGE),
          Call.of("GET /v1/cluster/debug/config", "getConfiguration", "Get the node's settings")
              .gives(Model.free("Configuration")),
          Call.of("GET /v1/cluster/debug/threads", "getThreads", "Get a thread dump")
              .givesText(Answers.PLAIN),
          Call.of("GET /v1/cluster/debug/log", "getLog", "Get the last lines of the node's log")
              .givesText(Answers.PLAIN),
          Call.of("GET /openapi.json", "getOpenApi", "Get this OpenAPI document")
              .gives(Model.free("OpenApi"))
              .requiresAcceptableType(),
          Call.of("GET /docs", "getDocs", "Get the API reference as an HTML page")
              .givesText(PAGE)
              .requiresAcceptableType());

  private NodeCalls() {}

  private static Call health(String route, String id, String summary) {
    return Call.of(route, id, summary).gives(HEALTH).gives(HttpStatus.SERVICE_UNAVAILABLE, HEALTH);
  }
}
