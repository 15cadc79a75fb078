package io.tidemark.http.generate;

import io.netty.channel.ChannelHandlerContext;
import io.tidemark.node.service.request.RequestContext;

/**
 * Produces, counts and queues the responses to the requests that {@link GenerateHandler} has read.
 * In every method, {@code last} closes the connection after the response. Confined to the
 * connection's event loop.
 */
final class GenerateResponder {

  private final GenerateService service;
  private final ResponseQueue responses;
  private final DecodedRequests decoded;
  private final BatchPacer pacer;

  GenerateResponder(
      GenerateService service, ResponseQueue responses, DecodedRequests decoded, BatchPacer pacer) {
    this.service = service;
    this.responses = responses;
    this.decoded = decoded;
    this.pacer = pacer;
  }

  /** Serves a request from memory, or returns false if it has to wait. */
  boolean tryIssue(
      ChannelHandlerContext context,
      RequestEnvelope envelope,
      ParsedGenerateRequest request,
      boolean last) {
    HttpReply reply = service.tryIssue(envelope, request, context.alloc());
    if (reply == null) {
      return false;
    }
    if (decoded.isFirst() && reply.hasIds() && envelope.isRepeatable()) {
      decoded.markRepeatable(envelope.head(), request);
    }
    count(envelope, request.request().context(), reply);
    responses.add(context, envelope, reply, last);
    return true;
  }

  /** Serves a request that has to wait, and runs {@code onReady} when its response can be sent. */
  void issueLater(
      ChannelHandlerContext context,
      RequestEnvelope envelope,
      ParsedGenerateRequest request,
      byte[] body,
      boolean last,
      Runnable onReady) {
    ResponseQueue.Slot slot = responses.reserve(envelope, request.count(), last);
    pacer.expect(request.count());
    service.issue(
        context,
        envelope,
        request,
        body,
        reply -> {
          count(envelope, request.request().context(), reply);
          pacer.expect(-request.count());
          responses.fill(slot, reply);
          onReady.run();
        });
  }

  /** Sends a response that has no IDs. */
  void respond(
      ChannelHandlerContext context, RequestEnvelope envelope, HttpReply reply, boolean last) {
    count(envelope, envelope.context(), reply);
    responses.add(context, envelope, reply, last);
  }

  /** Counts a reply even if its client has left, or timeouts would hide an outage. */
  private void count(RequestEnvelope envelope, RequestContext sender, HttpReply reply) {
    service.meters().of(envelope.head(), sender.caller()).add(reply.status().code(), 1);
  }
}
