package io.tidemark.http.resource.cluster;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.Version;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.ResponseFactory;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code GET /metrics} and {@code GET /version}, which work regardless of the cluster's state. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@Tag(name = "Node")
final class ProcessResource {

  /** The Prometheus text format, which every scraper reads. */
  private static final String EXPOSITION = "text/plain; version=0.0.4; charset=utf-8";

  /** Values that are empty or begin with an underscore are not tenants. */
  private static final Pattern OTHER_TENANT =
      Pattern.compile("[{,]tenant=\"(?![_\"]|%s\")".formatted(TenantId.DEFAULT));

  private final PrometheusMeterRegistry registry;
  private final Release release;
  private final ResponseFactory responses;

  ProcessResource(PrometheusMeterRegistry registry, Release release, ResponseFactory responses) {
    this.registry = registry;
    this.release = release;
    this.responses = responses;
  }

  /** Get Prometheus metrics. Without a key, the series of other tenants are omitted. */
  @Get("/metrics")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  @ApiResponse(
      responseCode = "200",
      content = @Content(mediaType = ResponseFactory.PLAIN, schema = @Schema(type = "string")))
  HttpResponse<?> getMetrics(Exchange exchange) {
    String all = registry.scrape(EXPOSITION);
    boolean granted = exchange.context().caller().monitorsAllTenants();
    return responses.text(exchange, EXPOSITION, granted ? all : withoutOtherTenants(all));
  }

  private static String withoutOtherTenants(String metrics) {
    return metrics
        .lines()
        .filter(OTHER_TENANT.asPredicate().negate())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /** Get the node's version. */
  @Get("/version")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.MONITOR)
  Version getVersion() {
    return new Version(release.version(), release.build(), Runtime.version().toString());
  }
}
