package io.tidemark.http.generate;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.tidemark.http.edge.Accepts;
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.ContentCodings;
import io.tidemark.http.edge.CrossOrigin;
import io.tidemark.http.edge.LoggedAs;
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.ServerBounds;
import io.tidemark.http.edge.TraceContext;
import io.tidemark.node.service.RequestContext;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request to the route: who asked, and how the answer is to be told.
 *
 * @param head without the body
 * @param context who asks; names no request
 * @param id taken from the caller or made
 * @param startNanos of the ticker; 0 while nobody reads the access log
 * @param crossOrigin headers of the answer for the browser that asks, if one does
 */
record HttpCall(
    HttpRequest head,
    RequestContext context,
    String id,
    long startNanos,
    Map<String, String> crossOrigin) {

  private static final List<String> OFFERS = List.of(Answers.JSON, Answers.PLAIN);

  /** The route's path, as far as it was given in its usual form. */
  String path() {
    return Route.path(head.uri());
  }

  /** What the request target says behind the path. */
  String query() {
    return Route.query(head.uri());
  }

  String method() {
    return head.method().name();
  }

  @Nullable String traceparent() {
    return TraceContext.wellFormed(head.headers().get(TraceContext.HEADER));
  }

  LoggedAs logged() {
    return new LoggedAs(id, traceparent());
  }

  /** Whether the answer must have no body. */
  boolean wantsHeadOnly() {
    return head.method().equals(HttpMethod.HEAD);
  }

  /** Whether the connection can take another request after this one. */
  boolean keepsConnection() {
    return head.protocolVersion().isKeepAliveDefault()
        && !head.headers().containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE, true);
  }

  /** The answer for which the body need not be read; null if it must be. */
  @Nullable HttpReply answeredUnread() {
    if (!head.method().equals(HttpMethod.POST)) {
      return crossOrigin.containsKey(CrossOrigin.ALLOW_METHODS)
          ? HttpReply.preflight()
          : HttpReply.problem(this, Refusal.methodNotAllowed(method(), path(), "POST"));
    }
    boolean tooLarge = HttpUtil.getContentLength(head, 0L) > ServerBounds.BODY_BYTES_MAX;
    return tooLarge ? HttpReply.problem(this, Refusal.bodyTooLarge()) : null;
  }

  /** Refuses a body that is compressed. */
  void requireReadableBody() throws RefusedException {
    HttpHeaders headers = head.headers();
    if (headers.contains(HttpHeaderNames.CONTENT_ENCODING)
        || headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
      Refusal refusal =
          ContentCodings.refusal(
              headers.getAll(HttpHeaderNames.CONTENT_ENCODING),
              headers.getAll(HttpHeaderNames.TRANSFER_ENCODING));
      if (refusal != null) {
        throw refusal.asException();
      }
    }
  }

  /** Whether another request of the same bytes would be answered alike, but for its IDs. */
  boolean isRepeatable() {
    return keepsConnection()
        && crossOrigin.isEmpty()
        && !head.headers().contains(HttpHeaderNames.EXPECT);
  }

  /** Whether the IDs are wanted as lines of text. */
  boolean wantsPlain() throws RefusedException {
    // Most callers say nothing.
    return head.headers().contains(HttpHeaderNames.ACCEPT)
        && Accepts.negotiated(head.headers().getAll(HttpHeaderNames.ACCEPT), OFFERS)
            .equals(Answers.PLAIN);
  }
}
