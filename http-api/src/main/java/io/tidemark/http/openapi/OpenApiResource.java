package io.tidemark.http.openapi;

import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.web.router.Router;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.ResponseFactory;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves {@code GET /openapi.json} and {@code GET /docs}. The document is built on first use. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@PublicRoute
@Tag(name = "Node")
final class OpenApiResource {

  /** Swagger UI. The files that it loads are served by {@code ConsoleFilter}. */
  private static final String PAGE =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>Tidemark: HTTP API</title>
      <link rel="icon" href="data:,">
      <link rel="stylesheet" href="/docs/assets/lib/swagger-ui/swagger-ui.css">
      <script defer src="/docs/assets/lib/swagger-ui/swagger-ui-bundle.js"></script>
      <script type="module" src="/docs/assets/start.js"></script>
      <main id="reference"></main>
      <noscript>This page needs JavaScript. It shows <a href="/openapi.json">openapi.json</a>.</noscript>
      """;

  /** Swagger UI's style sheet has its icons as data URLs. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final Router router;
  private final ResponseFactory responses;
  private @Nullable String document;

  /** An OpenAPI 3.1 document. */
  record OpenApi() {}

  OpenApiResource(Router router, ResponseFactory responses) {
    this.router = router;
    this.responses = responses;
  }

  /** Get this OpenAPI document. */
  @Get("/openapi.json")
  @Cost(Cost.Size.SMALL)
  @ApiResponse(
      responseCode = "200",
      content = @Content(schema = @Schema(implementation = OpenApi.class)))
  HttpResponse<?> getOpenApi(Exchange exchange) {
    responses.negotiate(exchange, List.of(ResponseFactory.JSON));
    return responses.text(exchange, ResponseFactory.JSON, document());
  }

  /** Get the API reference as an HTML page. */
  @Get("/docs")
  @Cost(Cost.Size.SMALL)
  @ApiResponse(
      responseCode = "200",
      content = @Content(mediaType = MediaType.TEXT_HTML, schema = @Schema(type = "string")))
  HttpResponse<?> getDocs(Exchange exchange) {
    responses.negotiate(exchange, List.of(MediaType.TEXT_HTML));
    return responses
        .text(exchange, "text/html; charset=utf-8", PAGE)
        .header("Content-Security-Policy", POLICY)
        .header("Referrer-Policy", "no-referrer");
  }

  private synchronized String document() {
    if (document == null) {
      document = OpenApiDocument.of(methods()).toString();
    }
    return document;
  }

  private Map<String, Method> methods() {
    Stream<Method> routed =
        router.uriRoutes().map(route -> route.getTargetMethod().getTargetMethod());
    return Stream.concat(routed, Stream.of(GenerateOperations.class.getMethods()))
        // The router lists some routes twice.
        .collect(Collectors.toMap(Method::getName, method -> method, (one, _) -> one));
  }
}
