package io.tidemark.http.openapi;

import io.micronaut.http.HttpStatus;
import io.tidemark.http.edge.ResponseFactory;
import java.util.List;

/** The operations on the node that receives the request: health, diagnostics and API reference. */
final class NodeRoutes {

  private static final String PAGE = "text/html";

  private static final Model HEALTH =
      Model.response(
          "Health",
          Field.word("status", "up, down", "Matches the HTTP status"),
          Field.text("node", "The node's name"),
          Field.flag("live", "Whether the process is live"),
          Field.flag("ready", "Whether the node can issue IDs"),
          Field.objects(
              "checks",
              Model.response(
                  "HealthCheck",
                  Field.text("name", "The name of the check"),
                  Field.flag("ok", "Whether the check passed"),
                  Field.text("detail", "What the check found")),
              "The individual checks"));

  private static final Model REQUEST =
      Model.response(
          "LoggedRequest",
          Field.time("time", "When the response was sent"),
          Field.text("request_id", "The value of the `X-Request-Id` header"),
          Field.text("principal", "The caller").nullable(),
          Field.text("method", "The HTTP method"),
          Field.text("path", "The path, without the query"),
          Field.number("status", "The HTTP status"),
          Field.number("micros", "How long it took").optional());

  static final List<ApiOperation> ALL =
      List.of(
          health("GET /health", "getHealth", "Check liveness and readiness"),
          health("GET /health/liveness", "getLiveness", "Check whether the process is live"),
          health("GET /health/readiness", "getReadiness", "Check whether the node can issue IDs"),
          ApiOperation.of("GET /version", "getVersion", "Get the node's version")
              .returns(
                  // The field named java is left out, because generated Java clients would not
                  // compile.
                  Model.response(
                      "Version",
                      Field.text("version", "The release"),
                      Field.text("build", "The commit"))),
          ApiOperation.of("GET /metrics", "getMetrics", "Get Prometheus metrics")
              .returnsText(ResponseFactory.PLAIN),
          ApiOperation.of("GET /logs", "listRequests", "List the node's recent requests")
              .query(
                  Field.text("request_id", "Only the request with this id"),
                  Field.text("path", "Only requests whose path contains this"),
                  Field.text("status", "Only this status, such as 503 or 5xx"),
                  Field.text("since", "A time, or how long ago, such as 15m"),
                  CommonSchemas.limit(9_999))
              .returnsLines(REQUEST)
              .returnsText(PAGE),
          ApiOperation.of(
                  "GET /v1/cluster/debug/config", "getConfiguration", "Get the node's settings")
              .returns(Model.free("Configuration")),
          ApiOperation.of("GET /v1/cluster/debug/threads", "getThreads", "Get a thread dump")
              .returnsText(ResponseFactory.PLAIN),
          ApiOperation.of(
                  "GET /v1/cluster/debug/log", "getLog", "Get the last lines of the node's log")
              .returnsText(ResponseFactory.PLAIN),
          ApiOperation.of("GET /openapi.json", "getOpenApi", "Get this OpenAPI document")
              .returns(Model.free("OpenApi"))
              .requiresAcceptableType(),
          ApiOperation.of("GET /docs", "getDocs", "Get the API reference as an HTML page")
              .returnsText(PAGE)
              .requiresAcceptableType());

  private NodeRoutes() {}

  private static ApiOperation health(String route, String id, String summary) {
    return ApiOperation.of(route, id, summary)
        .returns(HEALTH)
        .returns(HttpStatus.SERVICE_UNAVAILABLE, HEALTH);
  }
}
