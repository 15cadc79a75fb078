package io.tidemark.http.resource.cluster;

import io.micronaut.core.annotation.NonBlocking;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.api.cluster.Health;
import io.tidemark.node.NodeServices;
import io.tidemark.node.operate.ClusterObservation;
import java.util.function.Predicate;

/**
 * {@code GET /health}: always returns JSON regardless of {@code Accept}. Probes only need the
 * status.
 */
@Controller(value = "/health", consumes = MediaType.ALL, produces = MediaType.ALL)
@PublicRoute
@Tag(name = "Node")
@ApiResponse(
    responseCode = "200",
    content = @Content(schema = @Schema(implementation = Health.class)))
@ApiResponse(
    responseCode = "503",
    content = @Content(schema = @Schema(implementation = Health.class)))
final class HealthResource {

  private final NodeServices node;

  HealthResource(NodeServices node) {
    this.node = node;
  }

  /** Check liveness and readiness. */
  @Get
  @Cost(Cost.Size.SMALL)
  @NonBlocking
  HttpResponse<Health> getHealth() {
    return respond(node.health(), health -> health.live() && health.ready());
  }

  /** Check whether the process is live. */
  @Get("/liveness")
  @Cost(Cost.Size.SMALL)
  @NonBlocking
  HttpResponse<Health> getLiveness() {
    return respond(node.health(), ClusterObservation.Health::live);
  }

  /** Check whether the node can issue IDs. */
  @Get("/readiness")
  @Cost(Cost.Size.SMALL)
  @NonBlocking
  HttpResponse<Health> getReadiness() {
    return respond(node.health(), ClusterObservation.Health::ready);
  }

  /** Check whether the node can issue the IDs that it holds, even without a majority. */
  @Get("/issuing")
  @Cost(Cost.Size.SMALL)
  @NonBlocking
  HttpResponse<Health> getIssuing() {
    return respond(node.issuingHealth(), ClusterObservation.Health::ready);
  }

  private HttpResponse<Health> respond(
      ClusterObservation.Health health, Predicate<ClusterObservation.Health> isUp) {
    boolean up = isUp.test(health);
    return HttpResponse.status(up ? HttpStatus.OK : HttpStatus.SERVICE_UNAVAILABLE)
        .body(Health.of(up, node.self(), health));
  }
}
