package io.tidemark.http.resource.cluster;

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
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** {@code GET /v1/cluster/debug/...}: troubleshooting information about this process. */
@Controller(value = "/v1/cluster/debug", consumes = MediaType.ALL, produces = MediaType.ALL)
final class DebugResource {

  private static final String TEXT = "text/plain; charset=utf-8";

  private final Diagnostics diagnostics;
  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  DebugResource(Diagnostics diagnostics, RequestRunner exchanges, ResponseFactory responses) {
    this.diagnostics = diagnostics;
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Get("/config")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> configuration(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.JSON));
          return responses.json(
              exchange,
              json -> {
                for (Map.Entry<String, String> setting : diagnostics.configuration().entrySet()) {
                  json.writeStringField(setting.getKey(), setting.getValue());
                }
              });
        });
  }

  /** A thread dump pauses all threads briefly, so it runs off the event loop. */
  @Get("/threads")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> threads(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.PLAIN));
          return responses.text(exchange, TEXT, diagnostics.threads());
        });
  }

  @Get("/log")
  @RequiresPermission(Permission.OPERATE)
  CompletionStage<HttpResponse<byte[]>> log(HttpRequest<?> request) {
    return exchanges.blocking(
        request,
        exchange -> {
          responses.negotiate(exchange, List.of(ResponseFactory.PLAIN));
          return responses.text(exchange, TEXT, diagnostics.log());
        });
  }
}
