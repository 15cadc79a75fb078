package io.tidemark.http.edge;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.ServerHttpRequest;
import io.micronaut.http.body.ByteBody;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.web.router.RouteAttributes;
import io.micronaut.web.router.UriRouteInfo;
import io.netty.channel.Channel;
import io.tidemark.clock.Ticker;
import io.tidemark.http.annotation.Cost;
import io.tidemark.http.capacity.ClientConnection;
import io.tidemark.http.capacity.Holder;
import io.tidemark.http.capacity.WaitingRequests;
import io.tidemark.http.capacity.WaitingRequests.Claim;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.Requester;
import io.tidemark.node.service.request.Requester.Work;
import io.tidemark.node.service.request.RunningRequest;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs request handlers, on the event loop or, if they may block, on a virtual thread. Puts the
 * request id into the logging context, checks access, makes a route of large {@link Cost} wait for
 * its turn, and converts a {@link ProblemException} into an error response.
 */
@Singleton
final class RequestRunner {

  private static final byte[] NO_BODY = new byte[0];

  /** The request attribute that holds the {@link Exchange}. */
  static final String ATTRIBUTE = Exchange.class.getName();

  private final RequestIds requestIds;
  private final AuthenticationFilter authentication;
  private final QueryCheck queryCheck;
  private final ResponseFactory responses;
  private final Ticker ticker;
  private final WaitingRequests waiting;

  RequestRunner(
      RequestIds requestIds,
      AuthenticationFilter authentication,
      QueryCheck queryCheck,
      ResponseFactory responses,
      Ticker ticker,
      WaitingRequests waiting) {
    this.waiting = waiting;
    this.requestIds = requestIds;
    this.authentication = authentication;
    this.queryCheck = queryCheck;
    this.responses = responses;
    this.ticker = ticker;
  }

  /** A handler for a request without a body. */
  @FunctionalInterface
  interface Handler {
    /** Handles the request. */
    HttpResponse<?> handle(Exchange exchange);
  }

  /** A handler for a request with a body. */
  @FunctionalInterface
  interface BodyHandler {
    /**
     * Handles the request. May block.
     *
     * @param body the whole body; empty if there was none
     */
    HttpResponse<?> handle(Exchange exchange, byte[] body);
  }

  /** Runs a non-blocking handler of a public route on the calling thread. */
  HttpResponse<?> inline(HttpRequest<?> request, Handler handler) {
    return respond(of(request), checkingQuery(handler));
  }

  /** Runs a handler on a virtual thread. */
  CompletionStage<HttpResponse<?>> blocking(HttpRequest<?> request, Handler handler) {
    return blocking(of(request), 0, checkingQuery(handler));
  }

  private CompletionStage<HttpResponse<?>> blocking(
      Exchange exchange, int bodyBytes, Handler handler) {
    Claim claim = authentication.claim(exchange).withBody(bodyBytes);
    Channel channel =
        exchange.request() instanceof NettyHttpRequest<?> netty
            ? netty.getChannelHandlerContext().channel()
            : null;
    ClientConnection connection = channel == null ? null : ClientConnection.of(channel);
    if (connection != null) {
      connection.identify(claim.caller());
    }
    Handler paced = isCostly(exchange) ? inTurns(handler, claim) : handler;
    HttpMethod method = exchange.getMethod();
    Handler bounded =
        connection != null && method == HttpMethod.GET
            ? admitted -> read(admitted, paced, connection, claim)
            : paced;
    Work work = method == HttpMethod.GET || method == HttpMethod.HEAD ? Work.READ : Work.CHANGE;
    RunningRequest running =
        waiting.begin(claim, new Requester(work, () -> channel != null && !channel.isActive()));
    return waiting.run(
        claim,
        running,
        () -> respond(exchange.withContext(exchange.context().in(running)), bounded),
        problem -> responses.complete(exchange, responses.problem(exchange, problem)));
  }

  private static boolean isCostly(Exchange exchange) {
    return RouteAttributes.getRouteMatch(exchange.request())
            .flatMap(route -> route.getAnnotationMetadata().enumValue(Cost.class, Cost.Size.class))
            .orElse(Cost.Size.LARGE)
        == Cost.Size.LARGE;
  }

  /** Operators have turns of their own, so that they don't queue behind a tenant's lists. */
  private static Handler inTurns(Handler handler, Claim claim) {
    return admitted -> {
      Caller caller = admitted.context().caller();
      Object holder = claim.operates() ? caller.principal() : caller.tenant();
      return admitted.context().running().inTurn(holder, () -> handler.handle(admitted));
    };
  }

  /** A read has no effect, so it can still be refused once the size of its response is known. */
  private HttpResponse<?> read(
      Exchange exchange, Handler handler, ClientConnection connection, Claim claim) {
    if (!connection.isDisconnected()) {
      HttpResponse<?> response = handler.handle(exchange);
      Object sender = claim.operates() ? claim.caller().principal() : Holder.of(claim.caller());
      if (!(response.body() instanceof byte[] body) || connection.tryHandOff(sender, body.length)) {
        return response;
      }
    }
    Problem noRoom =
        Problem.unavailable(
            Problem.Code.OVERLOADED,
            "this node holds too many unsent responses; retry with fewer requests at once");
    throw new ProblemException(waiting.refuse(claim.caller(), claim.kind(), noRoom));
  }

  /** Runs a handler on a virtual thread once the whole body has arrived, unless it is too large. */
  CompletionStage<HttpResponse<?>> withBody(HttpRequest<?> request, BodyHandler handler) {
    Exchange exchange = of(request);
    ByteBody body = ((ServerHttpRequest<?>) request).byteBody();
    if (body.expectedLength().orElse(-1) == 0) {
      return blocking(exchange, 0, () -> NO_BODY, handler);
    }
    return LimitedBody.read(body, ServerLimits.BODY_BYTES_MAX)
        .thenCompose(arrived -> blocking(exchange, arrived.size(), arrived::take, handler));
  }

  /** Runs the handler of a write that takes no body, unless a body asks for a dry run. */
  CompletionStage<HttpResponse<?>> ignoringBody(HttpRequest<?> request, Handler handler) {
    return withBody(
        request,
        (exchange, body) -> {
          if (body.length > 0) {
            queryCheck.checkIgnoredBody(routeOf(request), body);
          }
          return handler.handle(exchange);
        });
  }

  /** Returns the exchange of a request, creating it on first use. */
  Exchange of(HttpRequest<?> request) {
    return request
        .getAttribute(ATTRIBUTE, Exchange.class)
        .orElseGet(() -> {
          String id = requestIds.of(request.getHeaders().get(ResponseFactory.REQUEST_ID));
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

  static void requireReadable(Exchange exchange, byte[] body) {
    HttpHeaders headers = exchange.request().getHeaders();
    Problem refusal =
        body.length == 0
            ? null
            : ContentCodings.check(
                headers.getAll(HttpHeaders.CONTENT_ENCODING),
                headers.getAll(HttpHeaders.TRANSFER_ENCODING));
    if (refusal != null) {
      throw new ProblemException(refusal);
    }
  }

  private HttpResponse<?> respond(Exchange exchange, Handler handler) {
    try (var _ = new RequestLogScope(exchange)) {
      return responses.complete(exchange, authorizeAndRun(exchange, handler));
    }
  }

  private HttpResponse<?> authorizeAndRun(Exchange exchange, Handler handler) {
    try {
      // First, because the namespace to authorize is decoded from the path.
      TargetText.requireUtf8(exchange.request().getUri().toString());
      Exchange admitted = authentication.admit(exchange);
      exchange.request().setAttribute(ATTRIBUTE, admitted);
      return handler.handle(admitted);
    } catch (ProblemException e) {
      return responses.problem(exchange, e.problem());
    }
  }

  private Handler checkingQuery(Handler handler) {
    return exchange -> {
      checkQuery(exchange.request(), NO_BODY);
      return handler.handle(exchange);
    };
  }

  private void checkQuery(HttpRequest<?> request, byte[] body) {
    if (!request.getParameters().isEmpty()) {
      queryCheck.check(routeOf(request), request.getParameters().asMap(), body);
    }
  }

  private static String routeOf(HttpRequest<?> request) {
    String method = request.getMethod() == HttpMethod.HEAD ? "GET" : request.getMethodName();
    String path =
        RouteAttributes.getRouteInfo(request).orElseThrow() instanceof UriRouteInfo<?, ?> route
            ? RouteTemplates.text(route.getUriMatchTemplate())
            : request.getPath();
    return method + " " + path;
  }

  private CompletionStage<HttpResponse<?>> blocking(
      Exchange exchange, int bodyBytes, Supplier<byte[]> source, BodyHandler handler) {
    return blocking(
        exchange,
        bodyBytes,
        e -> {
          byte[] body = source.get();
          checkQuery(e.request(), body);
          requireReadable(e, body);
          return handler.handle(e, body);
        });
  }
}
