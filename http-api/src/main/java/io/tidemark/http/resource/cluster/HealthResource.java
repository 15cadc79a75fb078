package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.tidemark.http.edge.PublicRoute;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.node.service.ClusterObservation.Check;
import io.tidemark.node.service.ClusterObservation.Health;
import io.tidemark.node.service.NodeServices;
import java.util.function.Predicate;

/**
 * {@code GET /health}: always returns JSON regardless of {@code Accept}. Probes only need the
 * status.
 */
@Controller(value = "/health", consumes = MediaType.ALL, produces = MediaType.ALL)
@PublicRoute
final class HealthResource {

  private final NodeServices node;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  HealthResource(NodeServices node, RequestRunner exchanges, ResponseFactory responses) {
    this.node = node;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get
  HttpResponse<byte[]> health(HttpRequest<?> request) {
    return respond(request, health -> health.live() && health.ready());
  }

  @Get("/liveness")
  HttpResponse<byte[]> liveness(HttpRequest<?> request) {
    return respond(request, Health::live);
  }

  @Get("/readiness")
  HttpResponse<byte[]> readiness(HttpRequest<?> request) {
    return respond(request, Health::ready);
  }

  private HttpResponse<byte[]> respond(HttpRequest<?> request, Predicate<Health> isUp) {
    return exchanges.inline(
        request,
        exchange -> {
          Health health = node.health();
          boolean up = isUp.test(health);
          return responses.json(
              exchange,
              up ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE,
              json -> {
                json.writeStringField("status", up ? "up" : "down");
                json.writeStringField("node", node.self().value());
                json.writeBooleanField("live", health.live());
                json.writeBooleanField("ready", health.ready());
                json.writeArrayFieldStart("checks");
                for (Check check : health.checks()) {
                  json.writeStartObject();
                  json.writeStringField("name", check.name());
                  json.writeBooleanField("ok", check.ok());
                  json.writeStringField("detail", check.detail());
                  json.writeEndObject();
                }
                json.writeEndArray();
              });
        });
  }
}
