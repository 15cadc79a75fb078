package io.tidemark.http.resource.cluster;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.RequestRunner;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code GET /metrics} and {@code GET /version}, which work regardless of the cluster's state. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
final class ProcessResource {

  /** The Prometheus text format, which every scraper reads. */
  private static final String EXPOSITION = "text/plain; version=0.0.4; charset=utf-8";

  private final PrometheusMeterRegistry registry;
  private final Release release;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  ProcessResource(
      PrometheusMeterRegistry registry,
      Release release,
      RequestRunner exchanges,
      ResponseFactory responses) {
    this.registry = registry;
    this.release = release;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  /** Gauges can be slow to read, so this runs off the event loop. */
  @Get("/metrics")
  @RequiresPermission(Permission.MONITOR)
  CompletionStage<HttpResponse<byte[]>> metrics(HttpRequest<?> request) {
    return exchanges.blocking(
        request, exchange -> responses.text(exchange, EXPOSITION, registry.scrape(EXPOSITION)));
  }

  @Get("/version")
  @RequiresPermission(Permission.MONITOR)
  CompletionStage<HttpResponse<byte[]>> version(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          return responses.json(
              exchange,
              json -> {
                json.writeStringField("version", release.version());
                json.writeStringField("build", release.build());
                json.writeStringField("java", Runtime.version().toString());
              });
        });
  }
}
