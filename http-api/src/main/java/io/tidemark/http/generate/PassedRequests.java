package io.tidemark.http.generate;

import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.tidemark.core.value.TenantId;
import io.tidemark.http.edge.LongPolls;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.RequestContext;
import java.util.ArrayDeque;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Counts the responses to the requests that {@link GenerateHandler} passes on. They can come from a
 * route, a filter, Micronaut itself or a voter. Confined to one connection's event loop.
 */
final class PassedRequests {

  private static final Pattern MONITORING =
      Pattern.compile("(https?://[^/]*)?/(health|metrics)([/?].*)?");

  private final RequestMeters meters;
  private final RequestContexts contexts;
  private final ArrayDeque<HttpRequest> waiting = new ArrayDeque<>(0);

  // Of the latest request. The next one is passed on only after its response.
  private boolean complete;
  private long completeNanos;

  PassedRequests(RequestMeters meters, RequestContexts contexts) {
    this.meters = meters;
    this.contexts = contexts;
  }

  void add(HttpRequest head) {
    waiting.add(head);
    complete = false;
  }

  /** Notes that the whole request has arrived, so that its client now waits for the node. */
  void completed(Channel channel) {
    complete = true;
    completeNanos = channel.eventLoop().ticker().nanoTime();
  }

  /** Counts the response to the oldest request. */
  void responded(Channel channel, HttpResponseStatus status) {
    if (status.codeClass() != HttpStatusClass.INFORMATIONAL && !waiting.isEmpty()) {
      counts(channel, waiting.remove()).add(status.code(), 1);
    }
  }

  /** Counts the requests that will get no response. */
  void closed(Channel channel) {
    while (!waiting.isEmpty()) {
      HttpRequest head = waiting.remove();
      long waitedNanos =
          complete && !LongPolls.matches(head)
              ? channel.eventLoop().ticker().nanoTime() - completeNanos
              : 0;
      counts(channel, head).addAbandoned(waitedNanos);
    }
  }

  private RequestMeters.Counts counts(Channel channel, HttpRequest head) {
    return MONITORING.matcher(head.uri()).matches()
        ? meters.monitoring()
        : meters.of(head, caller(channel, head));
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
              ? ParsedGenerateRequest.tenant(Route.query(head.uri()))
              : null;
      return (named == null ? context : contexts.forTenant(context, named)).caller();
    } catch (RuntimeException e) {
      return null; // The route has met the same failure, and the response reports it.
    }
  }
}
