package io.tidemark.http.edge;

import io.micronaut.core.annotation.NonBlocking;
import io.micronaut.core.type.Argument;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.web.router.MethodBasedRouteMatch;
import io.micronaut.web.router.RouteAttributes;
import io.tidemark.http.annotation.Irreversible;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.BooleanText;
import io.tidemark.node.NodeServices;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Invokes the resource method that Micronaut's router has matched, and writes its result.
 *
 * <p>This replaces Micronaut's own binding, which parses a body before the caller is authenticated,
 * selects the parser by {@code Content-Type} although {@code curl -d} labels JSON as a form, and
 * stops at the first invalid field.
 *
 * <p>A method runs on a virtual thread unless it is {@link NonBlocking}. It returns a record, which
 * is sent as JSON with status 200, or an {@link HttpResponse} with a record. For other media types
 * it calls {@link ResponseFactory#negotiate} and builds the response with the {@link
 * ResponseFactory}.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class RouteInvoker {

  private static final List<String> JSON = List.of(ResponseFactory.JSON);
  private static final byte[] NO_BODY = new byte[0];

  private final RequestRunner runner;
  private final ResponseFactory responses;
  private final NodeServices node;

  RouteInvoker(RequestRunner runner, ResponseFactory responses, NodeServices node) {
    this.runner = runner;
    this.responses = responses;
    this.node = node;
  }

  /** Returns the response, or null if no route matches, which Micronaut then reports. */
  @RequestFilter
  CompletionStage<@Nullable HttpResponse<?>> invoke(HttpRequest<?> request) {
    if (!(RouteAttributes.getRouteMatch(request).orElse(null)
        instanceof MethodBasedRouteMatch<?, ?> route)) {
      return CompletableFuture.completedFuture(null);
    }
    CompletionStage<HttpResponse<?>> response;
    if (route.hasAnnotation(NonBlocking.class)) {
      response =
          CompletableFuture.completedFuture(
              runner.inline(request, exchange -> invoke(route, exchange, NO_BODY)));
    } else if (readsBody(route)) {
      response = runner.withBody(request, (exchange, body) -> invoke(route, exchange, body));
    } else if (request.getMethod() == HttpMethod.DELETE) {
      response = runner.ignoringBody(request, exchange -> invoke(route, exchange, NO_BODY));
    } else {
      response = runner.blocking(request, exchange -> invoke(route, exchange, NO_BODY));
    }
    return response.thenApply(each -> each);
  }

  private <T> HttpResponse<?> invoke(
      MethodBasedRouteMatch<T, ?> route, Exchange exchange, byte[] body) {
    HttpMethod method = exchange.request().getMethod();
    boolean reads = method == HttpMethod.GET || method == HttpMethod.HEAD;
    if (!reads) {
      WriteGuards.of(route.getTargetMethod()).check(exchange.getHeaders()::contains);
    }
    Argument<?> returned = route.getReturnType().asArgument();
    boolean json = returned.getFirstTypeVariable().orElse(returned).getType().isRecord();
    if (json && !route.hasAnnotation(NonBlocking.class)) {
      responses.negotiate(exchange, JSON);
    }
    Object result =
        route
            .getExecutableMethod()
            .invoke(route.getTarget(), RouteArguments.bind(route, exchange, body));
    if (!json) {
      return (HttpResponse<?>) Objects.requireNonNull(result);
    }
    MutableHttpResponse<?> response =
        result instanceof MutableHttpResponse<?> given ? given : HttpResponse.ok().body(result);
    route
        .stringValue(Irreversible.class)
        .ifPresent(what -> sayWhatIsFinal(exchange, response, what));
    MutableHttpResponse<?> encoded = responses.json(exchange, response);
    return reads ? encoded : encoded.header(LeaderHeader.NAME, String.valueOf(node.isLeader()));
  }

  private static void sayWhatIsFinal(
      Exchange exchange, MutableHttpResponse<?> response, String what) {
    ObjectNode fields = ApiJson.MAPPER.valueToTree(response.getBody().orElseThrow());
    if (exchange.parameter(Irreversible.DRY_RUN).filter(BooleanText::isTrue).isPresent()) {
      fields.put(Irreversible.DRY_RUN, true);
    }
    exchange.warning().ifPresent(text -> fields.withArrayProperty(Irreversible.WARNINGS).add(text));
    response.body(fields.put(Irreversible.FIELD, what));
  }

  private static boolean readsBody(MethodBasedRouteMatch<?, ?> route) {
    return route.hasAnnotation(EmptyBody.class)
        || Stream.of(route.getArguments()).anyMatch(each -> each.isAnnotationPresent(Body.class));
  }
}
