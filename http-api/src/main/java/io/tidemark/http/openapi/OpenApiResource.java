package io.tidemark.http.openapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.UriRouteInfo;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import io.tidemark.access.Permission;
import io.tidemark.http.edge.Exchange;
import io.tidemark.http.edge.PublicRoute;
import io.tidemark.http.edge.RequiresPermission;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.problem.ApiErrorException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
      addLegacy(document, LegacyDocument.of(permissions()));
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

  private static void addLegacy(ObjectNode document, ObjectNode legacy) {
    document
        .path("paths")
        .forEach(
            item -> item.properties().removeIf(operation -> !operation.getValue().has("tags")));
    document.path("paths").properties().removeIf(item -> item.getValue().isEmpty());
    legacy
        .path("paths")
        .forEachEntry(
            (path, item) ->
                item.forEachEntry(
                    (method, json) -> {
                      ObjectNode generated =
                          document.withObjectProperty("paths").withObjectProperty(path);
                      if (!generated.path(method).has("tags")) {
                        generated.set(method, json);
                      }
                    }));
    legacy
        .at("/components/schemas")
        .forEachEntry(document.withObject("/components/schemas")::putIfAbsent);
  }

  /** Returns the permission that each route requires. */
  private Map<String, Optional<Permission>> permissions() {
    Map<String, Optional<Permission>> permissions =
        router
            .uriRoutes()
            .collect(
                Collectors.toMap(
                    OpenApiResource::name,
                    route ->
                        route
                            .getAnnotationMetadata()
                            .enumValue(RequiresPermission.class, Permission.class),
                    // The router lists some routes twice.
                    (one, _) -> one));
    // These routes are handled before the router.
    permissions.put("POST /generate", Optional.of(Permission.ISSUE));
    permissions.put("POST /v1/generate", Optional.of(Permission.ISSUE));
    return permissions;
  }

  /** Returns the method and path template, without the plus that marks a rest-of-path variable. */
  private static String name(UriRouteInfo<?, ?> route) {
    return "%s %s"
        .formatted(
            route.getHttpMethodName(),
            route.getUriMatchTemplate().toPathString().replace("{+", "{"));
  }
}
