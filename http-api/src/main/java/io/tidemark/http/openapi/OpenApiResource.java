package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.web.router.Router;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.http.annotation.PublicRoute;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiErrorException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves {@code GET /openapi.json} and {@code GET /docs}. Both are built on first use. */
@Controller(consumes = MediaType.ALL, produces = MediaType.ALL)
@PublicRoute
@Tag(name = "Node")
final class OpenApiResource {

  private final Router router;
  private final ResponseFactory responses;
  private @Nullable Rendered rendered;

  /** An OpenAPI 3.1 document. */
  record OpenApi() {}

  private record Rendered(String json, String page) {}

  OpenApiResource(Router router, ResponseFactory responses) {
    this.router = router;
    this.responses = responses;
  }

  /** Get this OpenAPI document. */
  @Get("/openapi.json")
  @ApiResponse(
      responseCode = "200",
      content = @Content(schema = @Schema(implementation = OpenApi.class)))
  HttpResponse<?> getOpenApi(Exchange exchange) throws ApiErrorException {
    responses.negotiate(exchange, List.of(ResponseFactory.JSON));
    return responses.text(exchange, ResponseFactory.JSON, rendered().json());
  }

  /** Get the API reference as an HTML page. */
  @Get("/docs")
  @ApiResponse(
      responseCode = "200",
      content = @Content(mediaType = MediaType.TEXT_HTML, schema = @Schema(type = "string")))
  HttpResponse<?> getDocs(Exchange exchange) throws ApiErrorException {
    responses.negotiate(exchange, List.of(MediaType.TEXT_HTML));
    return responses
        .text(exchange, "text/html; charset=utf-8", rendered().page())
        .header("Content-Security-Policy", ReferencePage.POLICY);
  }

  private synchronized Rendered rendered() {
    Rendered cached = rendered;
    if (cached == null) {
      ObjectNode document = OpenApiDocument.of(methods());
      cached = new Rendered(document.toString(), ReferencePage.of(document));
      rendered = cached;
    }
    return cached;
  }

  private Map<String, Method> methods() {
    Stream<Method> routed =
        router.uriRoutes().map(route -> route.getTargetMethod().getTargetMethod());
    return Stream.concat(routed, Stream.of(GenerateOperations.class.getMethods()))
        // The router lists some routes twice.
        .collect(Collectors.toMap(Method::getName, method -> method, (one, _) -> one));
  }
}
