package io.tidemark.http.edge;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.body.ByteBody;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.UriRouteInfo;
import jakarta.inject.Singleton;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Runs request handlers, on the event loop or, if they may block, on a virtual thread. Puts the
 * request id into the logging context, checks access, and converts a {@link RefusedException} into
 * an error response.
 */
@Singleton
public final class Exchanges {

  private static final byte[] NO_BODY = new byte[0];

  /** The request attribute that holds the {@link Exchange}. */
  static final String ATTRIBUTE = Exchange.class.getName();

  private final RequestIds requestIds;
  private final Doorkeeper authentication;
  private final QueryCheck queryCheck;
  private final Answers responses;
  private final Ticker ticker;
  private final WaitingCalls executor;

  Exchanges(
      RequestIds requestIds,
      Doorkeeper authentication,
      QueryCheck queryCheck,
      Answers responses,
      Ticker ticker,
      WaitingCalls executor) {
    this.executor = executor;
    this.requestIds = requestIds;
    this.authentication = authentication;
    this.queryCheck = queryCheck;
    this.responses = responses;
    this.ticker = ticker;
  }

  /** A handler that returns a complete response. */
  @FunctionalInterface
  public interface Call {
    /** Handles the request. */
    HttpResponse<byte[]> answer(Exchange exchange) throws RefusedException;
  }

  /** A handler that returns a streamed response. */
  @FunctionalInterface
  public interface StreamCall {
    /** Handles the request. */
    HttpResponse<?> answer(Exchange exchange) throws RefusedException;
  }

  /** A handler for a request with a body. */
  @FunctionalInterface
  public interface BodyCall {
    /**
     * Handles the request. May block.
     *
     * @param body the whole body; empty if there was none
     */
    HttpResponse<byte[]> answer(Exchange exchange, byte[] body) throws RefusedException;
  }

  /** Runs a non-blocking handler of a public route on the calling thread. */
  public HttpResponse<byte[]> now(HttpRequest<?> request, Call handler) {
    return respond(of(request), handler);
  }

  /** Runs a handler on a virtual thread. */
  public CompletionStage<HttpResponse<byte[]>> blocking(HttpRequest<?> request, Call handler) {
    return blocking(of(request), handler);
  }

  private CompletionStage<HttpResponse<byte[]>> blocking(Exchange exchange, Call handler) {
    return executor.run(
        () -> respond(exchange, handler),
        problem -> responses.told(exchange, responses.problem(exchange, Refusal.of(problem))));
  }

  /** Runs a streaming handler on a virtual thread. */
  public CompletionStage<HttpResponse<?>> streamed(HttpRequest<?> request, StreamCall handler) {
    AtomicReference<@Nullable HttpResponse<?>> stream = new AtomicReference<>();
    Exchange exchange = of(request);
    return blocking(
            exchange,
            e -> {
              stream.set(handler.answer(e));
              return HttpResponse.ok();
            })
        .thenApply(response -> Objects.requireNonNullElse(stream.get(), response));
  }

  /**
   * Runs a handler on a virtual thread once the whole body has arrived. The server limits the size
   * of the body.
   */
  public CompletionStage<HttpResponse<byte[]>> withBody(HttpRequest<?> request, BodyCall handler) {
    Exchange exchange = of(request);
    ByteBody body = ((ServerHttpRequest<?>) request).byteBody();
    if (body.expectedLength().orElse(-1) == 0) {
      return blocking(exchange, NO_BODY, handler);
    }
    return body.split(ByteBody.SplitBackpressureMode.FASTEST)
        .buffer()
        .thenCompose(
            available -> {
              try (available) {
                return blocking(exchange, available.toByteArray(), handler);
              }
            });
  }

  /** Returns the exchange of a request, creating it on first use. */
  Exchange of(HttpRequest<?> request) {
    return request
        .getAttribute(ATTRIBUTE, Exchange.class)
        .orElseGet(
            () -> {
              String id = requestIds.of(request.getHeaders().get(Answers.REQUEST_ID));
              Exchange created =
                  new Exchange(
                      request,
                      RequestContexts.ANYONE.named(id),
                      TraceContext.wellFormed(request.getHeaders().get(TraceContext.HEADER)),
                      ticker.nanos());
              request.setAttribute(ATTRIBUTE, created);
              return created;
            });
  }

  private static void requireReadable(Exchange exchange, byte[] body) throws RefusedException {
    HttpHeaders headers = exchange.request().getHeaders();
    Refusal refusal =
        body.length == 0
            ? null
            : ContentCodings.refusal(
                headers.getAll(HttpHeaders.CONTENT_ENCODING),
                headers.getAll(HttpHeaders.TRANSFER_ENCODING));
    if (refusal != null) {
      throw refusal.asException();
    }
  }

  private HttpResponse<byte[]> respond(Exchange exchange, Call handler) {
    try (var _ = new LoggedAs(exchange)) {
      return responses.told(exchange, authorizeAndRun(exchange, handler));
    }
  }

  private HttpResponse<byte[]> authorizeAndRun(Exchange exchange, Call handler) {
    try {
      Exchange admitted = authentication.admit(exchange);
      exchange.request().setAttribute(ATTRIBUTE, admitted);
      checkQuery(exchange.request());
      return handler.answer(admitted);
    } catch (RefusedException e) {
      return responses.problem(exchange, e.refusal());
    }
  }

  private void checkQuery(HttpRequest<?> request) throws RefusedException {
    if (request.getParameters().isEmpty()) {
      return;
    }
    String method = request.getMethod() == HttpMethod.HEAD ? "GET" : request.getMethodName();
    String path =
        RouteAttributes.getRouteInfo(request).orElseThrow() instanceof UriRouteInfo<?, ?> route
            ? route.getUriMatchTemplate().toPathString().replace("{+", "{")
            : request.getPath();
    queryCheck.check(method + " " + path, request.getParameters().names());
  }

  private CompletionStage<HttpResponse<byte[]>> blocking(
      Exchange exchange, byte[] body, BodyCall handler) {
    return blocking(
        exchange,
        e -> {
          requireReadable(e, body);
          return handler.answer(e, body);
        });
  }
}
