package io.tidemark.http.edge;

import io.micronaut.context.annotation.Replaces;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.annotation.Filter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.HttpServerConfiguration;
import io.micronaut.http.server.cors.CorsFilter;
import io.micronaut.http.server.util.HttpHostResolver;
import io.micronaut.web.router.Router;
import io.micronaut.web.router.resource.StaticResourceResolver;
import jakarta.inject.Inject;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Micronaut's protection against web pages that call a node on localhost, but exempts the
 * node's own pages and the origins that the operator allows.
 */
@Replaces(CorsFilter.class)
@ServerFilter(Filter.MATCH_ALL_PATTERN)
public class LocalNodeFilter extends CorsFilter {

  private final CorsPolicy crossOrigin;

  /** Takes the dependencies of the filter that it replaces, and the CORS policy. */
  @Inject
  public LocalNodeFilter(
      HttpServerConfiguration.CorsConfiguration configuration,
      StaticResourceResolver staticResources,
      Router router,
      @Nullable HttpHostResolver hosts,
      CorsPolicy crossOrigin) {
    super(configuration, staticResources, router, hosts);
    this.crossOrigin = crossOrigin;
  }

  @Override
  protected boolean shouldDenyToPreventDriveByLocalhostAttack(
      String origin, HttpRequest<?> request) {
    // Pages can't forge this header. It identifies the console behind a proxy that rewrites Host.
    return !crossOrigin.allows(origin)
        && !"same-origin".equals(request.getHeaders().get("Sec-Fetch-Site"))
        && super.shouldDenyToPreventDriveByLocalhostAttack(origin, request);
  }
}
