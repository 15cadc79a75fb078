package io.tidemark.http.console;

import io.micronaut.core.order.Ordered;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ResponseFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.tidemark.http.edge.ContentNegotiation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console and the files of the API reference, and sends browsers to the console.
 *
 * <p>These paths are not routes. They need neither a credential nor a running node, and they appear
 * in neither the OpenAPI document nor the request log.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class ConsoleFilter implements Ordered {

  private static final String CONSOLE = "/console";

  private final Assets assets = new Assets();
  private final boolean enabled;

  ConsoleFilter(ConsoleConfig config) {
    this.enabled = config.enabled();
  }

  /** Runs before the filter that invokes routes, so that it sees their responses. */
  @Override
  public int getOrder() {
    return -1;
  }

  /** Returns the response, or null if the request is for the API. */
  @RequestFilter
  CompletionStage<@Nullable HttpResponse<?>> serve(HttpRequest<?> request) {
    if (request.getMethod() != HttpMethod.GET && request.getMethod() != HttpMethod.HEAD) {
      return CompletableFuture.completedFuture(null);
    }
    String path = request.getPath();
    if (path.startsWith("/docs/assets/") || (enabled && path.startsWith(CONSOLE + "/assets/"))) {
      return send(request, () -> assets.file(path));
    }
    if (enabled && (path.equals(CONSOLE) || path.startsWith(CONSOLE + "/"))) {
      return send(request, assets::consolePage);
    }
    return CompletableFuture.completedFuture(
        enabled && path.equals("/") && isFromBrowser(request) ? redirect(CONSOLE) : null);
  }

  /** A browser can't present a key to {@code /logs}, but it can to the console. */
  @ResponseFilter
  HttpResponse<?> offerSignIn(HttpRequest<?> request, HttpResponse<?> response) {
    if (enabled
        && response.code() == HttpStatus.UNAUTHORIZED.getCode()
        && request.getPath().equals("/logs")
        && isFromBrowser(request)) {
      String query = request.getUri().getRawQuery();
      return redirect(CONSOLE + "/logs" + (query == null ? "" : "?" + query));
    }
    return response;
  }

  /** Leaves the event loop, because the first request for a file reads it from a jar. */
  private static CompletionStage<@Nullable HttpResponse<?>> send(
      HttpRequest<?> request, Supplier<@Nullable Asset> file) {
    return CompletableFuture.<@Nullable HttpResponse<?>>supplyAsync(
        () -> {
          Asset asset = file.get();
          return asset == null
              ? HttpResponse.notFound().contentLength(0)
              : asset.respondTo(request);
        },
        Thread::startVirtualThread);
  }

  private static boolean isFromBrowser(HttpRequest<?> request) {
    return ContentNegotiation.choose(
            request.getHeaders().get(HttpHeaders.ACCEPT),
            List.of(MediaType.APPLICATION_JSON, MediaType.TEXT_HTML))
        .equals(Optional.of(MediaType.TEXT_HTML));
  }

  private static HttpResponse<?> redirect(String location) {
    return HttpResponse.status(HttpStatus.FOUND)
        .header(HttpHeaders.LOCATION, location)
        .header(HttpHeaders.CONTENT_LENGTH, "0")
        .header(HttpHeaders.CACHE_CONTROL, "no-store");
  }
}
