package io.tidemark.http.generate;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.tidemark.http.edge.ContentCodings;
import io.tidemark.http.edge.ContentNegotiation;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.RequestLogScope;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.edge.TraceContext;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RequestContext;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP-level details of one {@code /generate} request.
 *
 * @param head the request line and headers
 * @param context the caller, without a request id
 * @param id the request id, supplied by the client or generated
 * @param startNanos the ticker reading on arrival; 0 while the access log is off
 * @param crossOrigin the CORS headers for the response, if any
 */
record RequestEnvelope(
    HttpRequest head,
    RequestContext context,
    String id,
    long startNanos,
    Map<String, String> crossOrigin) {

  private static final List<String> OFFERS = List.of(ResponseFactory.JSON, ResponseFactory.PLAIN);

  /** Returns the path of the request target. */
  String path() {
    return Route.path(head.uri());
  }

  /** Returns the query string, or an empty string. */
  String query() {
    return Route.query(head.uri());
  }

  String method() {
    return head.method().name();
  }

  @Nullable String traceparent() {
    return TraceContext.wellFormed(head.headers().get(TraceContext.HEADER));
  }

  RequestLogScope logScope() {
    return new RequestLogScope(id, traceparent());
  }

  /** Returns whether the response must have no body. */
  boolean wantsHeadOnly() {
    return head.method().equals(HttpMethod.HEAD);
  }

  /** Returns whether the connection stays open after this request. */
  boolean keepsConnection() {
    return head.protocolVersion().isKeepAliveDefault()
        && !head.headers().containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE, true);
  }

  /** Returns the response if the headers determine it, or null if the body must be read. */
  @Nullable HttpReply earlyResponse() {
    if (!head.method().equals(HttpMethod.POST)) {
      return crossOrigin.containsKey(CorsPolicy.ALLOW_METHODS)
          ? HttpReply.preflight()
          : HttpReply.problem(this, HttpProblems.methodNotAllowed(method(), path(), "POST"));
    }
    boolean tooLarge = HttpUtil.getContentLength(head, 0L) > ServerLimits.BODY_BYTES_MAX;
    return tooLarge ? HttpReply.problem(this, HttpProblems.bodyTooLarge()) : null;
  }

  /** Rejects a compressed body. */
  void requireReadableBody() {
    HttpHeaders headers = head.headers();
    if (headers.contains(HttpHeaderNames.CONTENT_ENCODING)
        || headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
      Problem error =
          ContentCodings.check(
              headers.getAll(HttpHeaderNames.CONTENT_ENCODING),
              headers.getAll(HttpHeaderNames.TRANSFER_ENCODING));
      if (error != null) {
        throw new ProblemException(error);
      }
    }
  }

  /** Returns whether an identical request would get the same response, apart from the IDs. */
  boolean isRepeatable() {
    return keepsConnection()
        && crossOrigin.isEmpty()
        && !head.headers().contains(HttpHeaderNames.EXPECT);
  }

  /** Returns whether the client wants the IDs as lines of text. */
  boolean wantsPlain() {
    // Most clients send no Accept header.
    return head.headers().contains(HttpHeaderNames.ACCEPT)
        && ContentNegotiation.negotiate(head.headers().getAll(HttpHeaderNames.ACCEPT), OFFERS)
            .equals(ResponseFactory.PLAIN);
  }
}
