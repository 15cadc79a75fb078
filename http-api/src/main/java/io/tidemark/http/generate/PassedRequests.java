package io.tidemark.http.generate;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayDeque;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the responses to the requests that {@link GenerateHandler} passes on, whoever writes them:
 * a route, a filter, Micronaut itself or a voter. Confined to one connection's event loop.
 */
final class PassedRequests {

  /** The connection closed before the response. The number is nginx's. */
  private static final int CLIENT_CLOSED = 499;

  private static final Pattern MONITORING =
      Pattern.compile("(https?://[^/]*)?/(health|metrics)([/?].*)?");

  private final RequestMeters meters;
  private final RequestContexts contexts;
  private final ArrayDeque<HttpRequest> waiting = new ArrayDeque<>(0);

  PassedRequests(RequestMeters meters, RequestContexts contexts) {
    this.meters = meters;
    this.contexts = contexts;
  }

  void add(HttpRequest head) {
    waiting.add(head);
  }

  /** Counts the response to the oldest request. */
  void responded(Channel channel, HttpResponseStatus status) {
    if (status.codeClass() != HttpStatusClass.INFORMATIONAL && !waiting.isEmpty()) {
      count(channel, waiting.remove(), status.code());
    }
  }

  /** Counts the requests that will get no response. */
  void closed(Channel channel) {
    while (!waiting.isEmpty()) {
      count(channel, waiting.remove(), CLIENT_CLOSED);
    }
  }

  private void count(Channel channel, HttpRequest head, int status) {
    RequestMeters.Counts counts =
        MONITORING.matcher(head.uri()).matches()
            ? meters.monitoring()
            : meters.of(head, caller(channel, head));
    counts.add(status, 1);
  }

  /** Runs after the route, which has usually left the credential in the node's cache. */
  private @Nullable Caller caller(Channel channel, HttpRequest head) {
    if (head.decoderResult().isFailure()) {
      return null;
    }
    try {
      RequestContext context = contexts.connection().of(head, channel.remoteAddress());
      TenantId named =
          context.caller().grants().isRoot()
              ? GenerateRequest.tenant(Route.query(head.uri()))
              : null;
      return (named == null ? context : contexts.forTenant(context, named)).caller();
    } catch (RuntimeException e) {
      return null; // The route has met the same failure, and the response reports it.
    }
  }
}
