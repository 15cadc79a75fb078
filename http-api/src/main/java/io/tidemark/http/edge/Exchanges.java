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
 * Runs calls: on the event loop, or on a virtual thread if they may block; with the request's
 * identity in the logging context, and a refusal turned into its answer.
 */
@Singleton
public final class Exchanges {

  private static final byte[] NO_BODY = new byte[0];

  /** Under which a request keeps what is known of it. */
  static final String ATTRIBUTE = Exchange.class.getName();

  private final RequestIds requestIds;
  private final Doorkeeper doorkeeper;
  private final QueryCheck queryCheck;
  private final Answers answers;
  private final Ticker ticker;
  private final WaitingCalls waitingCalls;

  Exchanges(
      RequestIds requestIds,
      Doorkeeper doorkeeper,
      QueryCheck queryCheck,
      Answers answers,
      Ticker ticker,
      WaitingCalls waitingCalls) {
    this.waitingCalls = waitingCalls;
    this.requestIds = requestIds;
    this.doorkeeper = doorkeeper;
    this.queryCheck = queryCheck;
    this.answers = answers;
    this.ticker = ticker;
  }

  /** A call that is answered at once. */
  @FunctionalInterface
  public interface Call {
    /** Answers. */
    HttpResponse<byte[]> answer(Exchange exchange) throws RefusedException;
  }

  /** A call whose answer is streamed. */
  @FunctionalInterface
  public interface StreamCall {
    /** Answers. */
    HttpResponse<?> answer(Exchange exchange) throws RefusedException;
  }

  /** A call that has a body. */
  @FunctionalInterface
  public interface BodyCall {
    /**
     * Answers. May block.
     *
     * @param body all of it; empty if there was none
     */
    HttpResponse<byte[]> answer(Exchange exchange, byte[] body) throws RefusedException;
  }

  /** Runs a call that doesn't block, and that anybody may make, on the calling thread. */
  public HttpResponse<byte[]> now(HttpRequest<?> request, Call call) {
    return answered(of(request), call);
  }

  /** Runs a call on a virtual thread. */
  public CompletionStage<HttpResponse<byte[]>> blocking(HttpRequest<?> request, Call call) {
    return blocking(of(request), call);
  }

  private CompletionStage<HttpResponse<byte[]>> blocking(Exchange exchange, Call call) {
    return waitingCalls.run(
        () -> answered(exchange, call),
        problem -> answers.told(exchange, answers.problem(exchange, Refusal.of(problem))));
  }

  /** Runs a call whose answer is streamed, on a virtual thread. */
  public CompletionStage<HttpResponse<?>> streamed(HttpRequest<?> request, StreamCall call) {
    AtomicReference<@Nullable HttpResponse<?>> stream = new AtomicReference<>();
    Exchange exchange = of(request);
    return blocking(
            exchange,
            e -> {
              stream.set(call.answer(e));
              return HttpResponse.ok();
            })
        .thenApply(answer -> Objects.requireNonNullElse(stream.get(), answer));
  }

  /**
   * Runs a call on a virtual thread when all of its body is there. The server bounds the size of
   * the body.
   */
  public CompletionStage<HttpResponse<byte[]>> withBody(HttpRequest<?> request, BodyCall call) {
    Exchange exchange = of(request);
    ByteBody body = ((ServerHttpRequest<?>) request).byteBody();
    if (body.expectedLength().orElse(-1) == 0) {
      return blocking(exchange, NO_BODY, call);
    }
    return body.split(ByteBody.SplitBackpressureMode.FASTEST)
        .buffer()
        .thenCompose(
            available -> {
              try (available) {
                return blocking(exchange, available.toByteArray(), call);
              }
            });
  }

  /** The identity of a request; made when first asked for. */
  Exchange of(HttpRequest<?> request) {
    return request
        .getAttribute(ATTRIBUTE, Exchange.class)
        .orElseGet(
            () -> {
              String id = requestIds.of(request.getHeaders().get(Answers.REQUEST_ID));
              Exchange made =
                  new Exchange(
                      request,
                      RequestContexts.ANYONE.named(id),
                      TraceContext.wellFormed(request.getHeaders().get(TraceContext.HEADER)),
                      ticker.nanos());
              request.setAttribute(ATTRIBUTE, made);
              return made;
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

  private HttpResponse<byte[]> answered(Exchange exchange, Call call) {
    try (var _ = new LoggedAs(exchange)) {
      return answers.told(exchange, granted(exchange, call));
    }
  }

  private HttpResponse<byte[]> granted(Exchange exchange, Call call) {
    try {
      Exchange admitted = doorkeeper.admit(exchange);
      exchange.request().setAttribute(ATTRIBUTE, admitted);
      checkQuery(exchange.request());
      return call.answer(admitted);
    } catch (RefusedException e) {
      return answers.problem(exchange, e.refusal());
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
      Exchange exchange, byte[] body, BodyCall call) {
    return blocking(
        exchange,
        e -> {
          requireReadable(e, body);
          return call.answer(e, body);
        });
  }
}
