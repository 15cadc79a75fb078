package io.tidemark.http.generate;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.http.edge.CrossOrigin;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.Ticker;
import java.util.Map;

/**
 * Selects the requests for {@link GenerateHandler} and identifies their callers. One instance per
 * connection.
 */
final class HttpCalls {

  private final RequestContexts.OfConnection contexts;
  private final RequestIds.Series requestIds;
  private final CrossOrigin crossOrigin;
  private final Ticker ticker;

  HttpCalls(
      RequestContexts.OfConnection contexts,
      RequestIds.Series requestIds,
      CrossOrigin crossOrigin,
      Ticker ticker) {
    this.contexts = contexts;
    this.requestIds = requestIds;
    this.crossOrigin = crossOrigin;
    this.ticker = ticker;
  }

  /**
   * Returns whether a request is for {@code /generate} or is a CORS preflight for any route.
   * Undecodable requests always go to Micronaut.
   */
  boolean isOwn(HttpRequest head) {
    return head.decoderResult().isSuccess()
        && (Route.isNamedBy(head.uri()) || !preflight(head).isEmpty());
  }

  HttpCall of(Channel channel, HttpRequest head) {
    return new HttpCall(
        head,
        contexts.of(head, channel.remoteAddress()),
        requestIds.of(head.headers().get(HttpReply.REQUEST_ID)),
        AccessLog.isOn() ? ticker.nanos() : 0,
        crossOrigin(head));
  }

  /**
   * Returns the request, with its caller identified again if access rules have changed since it
   * began.
   */
  HttpCall again(Channel channel, HttpCall begun) {
    return contexts.isCurrent()
        ? begun
        : new HttpCall(
            begun.head(),
            contexts.of(begun.head(), channel.remoteAddress()),
            begun.id(),
            begun.startNanos(),
            begun.crossOrigin());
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
