package io.tidemark.http.generate;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.tidemark.clock.Ticker;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.http.edge.CorsPolicy;
import io.tidemark.http.edge.ForeignPages;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.node.service.request.Problem;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Selects the requests for {@link GenerateHandler} and identifies their callers. One instance per
 * connection.
 */
final class RequestEnvelopes {

  private final RequestContexts.ConnectionCache contexts;
  private final RequestIds.Series requestIds;
  private final CorsPolicy crossOrigin;
  private final Ticker ticker;

  RequestEnvelopes(
      RequestContexts.ConnectionCache contexts,
      RequestIds.Series requestIds,
      CorsPolicy crossOrigin,
      Ticker ticker) {
    this.contexts = contexts;
    this.requestIds = requestIds;
    this.crossOrigin = crossOrigin;
    this.ticker = ticker;
  }

  /**
   * Returns whether a request is for {@code /generate}, or is answered here for any route: a CORS
   * preflight, or a foreign page's request without a credential. Undecodable requests always go to
   * Micronaut.
   */
  boolean handles(HttpRequest head) {
    return head.decoderResult().isSuccess()
        && (Route.matches(head.uri()) || !preflight(head).isEmpty() || pageRefusal(head) != null);
  }

  RequestEnvelope of(Channel channel, HttpRequest head) {
    return new RequestEnvelope(
        head,
        contexts.of(head, channel.remoteAddress()),
        requestIds.of(head.headers().get(HttpReply.REQUEST_ID)),
        AccessLog.isEnabled() ? ticker.nanos() : 0,
        crossOrigin(head));
  }

  /**
   * Returns the request, with its caller identified again if access rules have changed since it
   * began.
   */
  RequestEnvelope reauthenticate(Channel channel, RequestEnvelope begun) {
    return contexts.isCurrent()
        ? begun
        : new RequestEnvelope(
            begun.head(),
            contexts.of(begun.head(), channel.remoteAddress()),
            begun.id(),
            begun.startNanos(),
            begun.crossOrigin());
  }

  /** Returns the response if the headers of the latest request determine it, or else null. */
  @Nullable HttpReply earlyResponse(RequestEnvelope latest) {
    Problem ofPage = pageRefusal(latest.head());
    Problem refusal = ofPage != null ? ofPage : contexts.refusal();
    return refusal != null ? HttpReply.problem(latest, refusal) : latest.earlyResponse();
  }

  private @Nullable Problem pageRefusal(HttpRequest head) {
    return ForeignPages.refusal(head, crossOrigin, contexts::isOpen);
  }

  private Map<String, String> crossOrigin(HttpRequest head) {
    if (crossOrigin.isOff()) {
      return Map.of();
    }
    Map<String, String> preflight = preflight(head);
    return preflight.isEmpty()
        ? crossOrigin.headers(head.headers().get(HttpHeaderNames.ORIGIN))
        : preflight;
  }

  private Map<String, String> preflight(HttpRequest head) {
    if (crossOrigin.isOff() || !head.method().equals(HttpMethod.OPTIONS)) {
      return Map.of();
    }
    HttpHeaders headers = head.headers();
    return crossOrigin.preflight(
        headers.get(HttpHeaderNames.ORIGIN),
        headers.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_METHOD),
        headers.get(HttpHeaderNames.ACCESS_CONTROL_REQUEST_HEADERS));
  }
}
