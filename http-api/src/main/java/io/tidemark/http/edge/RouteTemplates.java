package io.tidemark.http.edge;

import io.micronaut.http.uri.UriMatchTemplate;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.UriRouteInfo;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request by its path. Requests for IDs and those that an issuer forwards
 * bypass Micronaut's routing, so they don't carry their route. Thread-safe.
 */
public final class RouteTemplates {

  private static final Comparator<UriMatchTemplate> MOST_SPECIFIC_FIRST =
      Comparator.comparingLong(UriMatchTemplate::getPathVariableSegmentCount)
          .thenComparingInt(template -> -template.getRawSegmentLength());

  private static volatile @Nullable Router router;

  private RouteTemplates() {}

  /** Sets the routes of this process. */
  public static void use(Router routes) {
    router = routes;
  }

  /** Returns a template such as {@code /v1/transactions/{id}}. Too slow for an event loop. */
  public static Optional<String> find(String method, String path) {
    if (path.equals("/generate") || path.equals("/v1/generate")) {
      return Optional.of(path);
    }
    return Optional.ofNullable(router).stream()
        .flatMap(Router::uriRoutes)
        .filter(route -> route.getHttpMethodName().equals(method))
        .map(UriRouteInfo::getUriMatchTemplate)
        .filter(template -> template.match(path).isPresent())
        .min(MOST_SPECIFIC_FIRST)
        .map(RouteTemplates::text);
  }

  static String text(UriMatchTemplate template) {
    return template.toPathString().replace("{+", "{");
  }
}
