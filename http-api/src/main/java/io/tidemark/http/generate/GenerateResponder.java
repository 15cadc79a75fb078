package io.tidemark.http.generate;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.clock.Ticker;
import io.tidemark.core.value.NamespaceName;
import io.tidemark.http.edge.RecentRequests;
import io.tidemark.node.service.IssueRequest;
import io.tidemark.node.service.request.Caller;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.RequestProgress;
import io.tidemark.node.service.request.RequestProgress.Wait;
import org.jspecify.annotations.Nullable;

/**
 * Produces, records and queues the responses to the requests that {@link GenerateHandler} has read.
 * In every method, {@code last} closes the connection after the response. Confined to the
 * connection's event loop.
 */
final class GenerateResponder {

  private final GenerateService service;
  private final ResponseQueue responses;
  private final DecodedRequests decoded;
  private final BatchPacer pacer;
  private final Ticker ticker;

  /** Of the current request, if it is a batch that was delayed. */
  private RequestProgress delayed = RequestProgress.NONE;

  /** Of the current request, if it was tried before it was decoded. */
  private @Nullable Problem failure;

  GenerateResponder(
      GenerateService service,
      ResponseQueue responses,
      DecodedRequests decoded,
      BatchPacer pacer,
      Ticker ticker) {
    this.service = service;
    this.responses = responses;
    this.decoded = decoded;
    this.pacer = pacer;
    this.ticker = ticker;
  }

  /** Starts timing the current request, which will be presented again. */
  void delay() {
    if (delayed == RequestProgress.NONE) {
      delayed = new RequestProgress(ticker);
      delayed.waitFor(Wait.QUEUE);
    }
  }

  void failNext(Problem problem) {
    failure = problem;
  }

  /** Makes way for the next request, and returns the progress of the current one. */
  private RequestProgress release() {
    failure = null;
    RequestProgress progress = delayed;
    delayed = RequestProgress.NONE;
    return progress;
  }

  /** Serves a request from memory, or returns false if it has to wait. */
  boolean tryIssue(
      ChannelHandlerContext context,
      RequestEnvelope envelope,
      ParsedGenerateRequest request,
      boolean last) {
    HttpReply reply =
        failure != null
            ? HttpReply.problem(envelope, failure)
            : service.tryIssue(envelope, request, context.alloc());
    if (reply == null) {
      return false;
    }
    if (decoded.isFirst() && reply.hasIds() && envelope.isRepeatable()) {
      decoded.markRepeatable(envelope.head(), request);
    }
    record(envelope, request.request(), reply, release());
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
    delay();
    RequestProgress progress = release();
    service.issue(
        context,
        envelope,
        request,
        body,
        progress,
        reply -> {
          record(envelope, request.request(), reply, progress);
          pacer.expect(-request.count());
          responses.fill(slot, reply);
          onReady.run();
        });
  }

  /** Refuses a request that has been parsed. */
  void refuse(
      ChannelHandlerContext context,
      RequestEnvelope envelope,
      ParsedGenerateRequest request,
      Problem problem,
      boolean last) {
    HttpReply reply = HttpReply.problem(envelope, problem);
    record(envelope, request.request(), reply, release());
    responses.add(context, envelope, reply, last);
  }

  /** Sends a response that has no IDs. */
  void respond(
      ChannelHandlerContext context, RequestEnvelope envelope, HttpReply reply, boolean last) {
    record(envelope, envelope.context().caller(), null, reply, release());
    responses.add(context, envelope, reply, last);
  }

  private void record(
      RequestEnvelope envelope, IssueRequest request, HttpReply reply, RequestProgress progress) {
    NamespaceName namespace =
        request.source() instanceof IssueRequest.Source.OfNamespace(NamespaceName name)
            ? name
            : null;
    record(envelope, request.context().caller(), namespace, reply, progress);
  }

  /** Records a reply even if its client has left, or timeouts would hide an outage. */
  private void record(
      RequestEnvelope envelope,
      Caller sender,
      @Nullable NamespaceName namespace,
      HttpReply reply,
      RequestProgress progress) {
    int status = reply.status().code();
    service.meters().count(envelope.head(), sender, reply);
    if (status >= HttpResponseStatus.BAD_REQUEST.code() || RecentRequests.isSlow(progress)) {
      RecentRequests.PROCESS.add(
          RecentRequests.Request.now(
              envelope.id(),
              sender,
              envelope.method(),
              envelope.path(),
              status,
              namespace,
              progress));
    }
  }
}
