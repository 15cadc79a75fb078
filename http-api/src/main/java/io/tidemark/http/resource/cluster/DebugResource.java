package io.tidemark.http.resource.cluster;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.annotation.Confidential;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.RequiresPermission;
import io.tidemark.http.api.cluster.Configuration;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.ResponseFactory;
import java.util.List;

/** {@code GET /v1/cluster/debug/...}: troubleshooting information about this process. */
@Controller(value = "/v1/cluster/debug", consumes = MediaType.ALL, produces = MediaType.ALL)
@Confidential
@Tag(name = "Node")
final class DebugResource {

  private static final String TEXT = "text/plain; charset=utf-8";

  private final Diagnostics diagnostics;
  private final ResponseFactory responses;

  DebugResource(Diagnostics diagnostics, ResponseFactory responses) {
    this.diagnostics = diagnostics;
    this.responses = responses;
  }

  /** Get the node's settings. */
  @Get("/config")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  Configuration getConfiguration() {
    return new Configuration(diagnostics.configuration());
  }

  /** Get a thread dump. */
  @Get("/threads")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @ApiResponse(
      responseCode = "200",
      content = @Content(mediaType = ResponseFactory.PLAIN, schema = @Schema(type = "string")))
  HttpResponse<?> getThreads(Exchange exchange) {
    responses.negotiate(exchange, List.of(ResponseFactory.PLAIN));
    return responses.text(exchange, TEXT, diagnostics.threads());
  }

  /** Get the last lines of the node's log. */
  @Get("/log")
  @Cost(Cost.Size.SMALL)
  @RequiresPermission(Permission.OPERATE)
  @ApiResponse(
      responseCode = "200",
      content = @Content(mediaType = ResponseFactory.PLAIN, schema = @Schema(type = "string")))
  HttpResponse<?> getLog(Exchange exchange) {
    responses.negotiate(exchange, List.of(ResponseFactory.PLAIN));
    return responses.text(exchange, TEXT, diagnostics.log());
  }
}
