package io.tidemark.http.generate;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import io.tidemark.clock.Ticker;
import io.tidemark.http.edge.ContinueResponse;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.ProblemException;
import io.tidemark.node.service.request.RunningRequest;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Serves the {@code /generate} requests and all CORS preflights of one connection, and passes other
 * requests on to Micronaut.
 *
 * <ol>
 *   <li>Responses are sent in request order, including Micronaut's. A request for this handler is
 *       held while Micronaut has requests in flight, and vice versa.
 *   <li>Nothing blocks. A request that can't be served from memory waits asynchronously, and later
 *       requests are processed meanwhile, up to the capacity of {@link ResponseQueue}.
 *   <li>Reading pauses while a request is held, the response queue is full or the client is not
 *       reading. Held messages therefore come from a single read.
 *   <li>The responses to one read are sent with one flush.
 *   <li>A server-initiated close waits for the responses to the requests already read.
 * </ol>
 */
final class GenerateHandler extends ChannelDuplexHandler {

  private final GenerateService service;
  private final ResponseQueue responses;
  private final DecodedRequests decoded;
  private final RequestEnvelopes envelopes;
  private final BatchPacer pacer;
  private final GenerateResponder responder;
  private final PassedRequests passedRequests;
  private final GenerateRequestReader requestReader = new GenerateRequestReader();
  private final ArrayDeque<Object> held = new ArrayDeque<>(0);

  /** What the next inbound message is part of. */
  private Reading reading = Reading.HEAD;

  private @Nullable RequestEnvelope envelope;

  /** The number of requests in flight in Micronaut. */
  private int passed;

  private boolean inBatch;
  private boolean proceeding;
  private boolean passedOn;
  private boolean continueWanted;
  private boolean readWanted;
  private boolean lastRequestRead;
  private boolean closesImmediately;
  private @Nullable ChannelPromise closeWanted;

  private enum Reading {
    /** The start of a new request. */
    HEAD,
    /** The body of a request that this handler will serve. */
    OWN_BODY,
    /** The body of a request that this handler has already responded to. */
    UNWANTED_BODY,
    /** The body of a request that Micronaut serves. */
    PASSED_BODY
  }

  GenerateHandler(
      GenerateService service, ResponseQueue responses, DecodedRequests decoded, Ticker ticker) {
    this.service = service;
    this.responses = responses;
    this.decoded = decoded;
    this.pacer = service.pacer();
    this.responder = new GenerateResponder(service, responses, decoded, pacer, ticker);
    this.envelopes = service.requestFactory(ticker);
    this.passedRequests = service.passedRequests();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    pacer.attach(context.channel(), () -> proceed(context));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    inBatch = true;
    decoded.observe(message);
    if (held.isEmpty() && canTake(context, message)) {
      takeOrClose(context, message);
    } else {
      held.add(message);
    }
  }

  private void takeOrClose(ChannelHandlerContext context, Object message) {
    boolean done = false;
    try {
      take(context, message);
      done = true;
    } finally {
      if (!done) {
        // After a failure such as running out of memory, a response is missing, and the client
        // would mistake the next one for it.
        var _ = context.close();
      }
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    inBatch = false;
    passedOn = false;
    sendContinue(context);
    responses.flush(context);
    context.fireChannelReadComplete();
    closeIfQuiet(context);
  }

  /** Defers Micronaut's read while reading is paused. */
  @Override
  public void read(ChannelHandlerContext context) {
    if (mayRead(context)) {
      context.read();
    } else {
      readWanted = true;
    }
  }

  /** Tracks the responses that Micronaut writes. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    boolean interim = false;
    if (message instanceof HttpResponse response) {
      passedRequests.responded(context.channel(), response.status());
      interim = response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
      lastRequestRead |=
          response
              .headers()
              .containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE, true);
      if (response.status().code() == HttpResponseStatus.NOT_MODIFIED.code()) {
        // Micronaut sends 0, but in a 304 the header means the length of the cached body.
        response.headers().remove(HttpHeaderNames.CONTENT_LENGTH);
      }
    }
    boolean whole = message instanceof LastHttpContent && !interim;
    var _ = context.write(message, promise);
    if (whole && --passed == 0 && !held.isEmpty()) {
      // Deferred, to avoid re-entering Micronaut during its write.
      context.executor().execute(() -> proceed(context));
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    if (closesImmediately || responses.hasEnded() || lastRequestRead) {
      responses.flush(context);
      var _ = context.close(promise);
    } else {
      closeWanted = promise;
      closeIfQuiet(context);
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (context.channel().isWritable()) {
      proceed(context);
    }
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent idle && idle.state() == IdleState.ALL_IDLE) {
      closesImmediately = true; // Don't wait for a stalled body.
    }
    context.fireUserEventTriggered(event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    releaseAll();
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    passedRequests.closed(context.channel());
    releaseAll();
  }

  private void releaseAll() {
    responses.end();
    pacer.close();
    requestReader.clear();
    held.forEach(ReferenceCountUtil::release);
    held.clear();
    ChannelPromise promise = closeWanted;
    closeWanted = null;
    if (promise != null) {
      promise.trySuccess();
    }
  }

  /**
   * Returns whether a message can be processed now. Unless a batch waits, a body always can; a new
   * request waits until the other side (this handler or Micronaut) has sent its responses.
   * Micronaut gets one request at a time, because it would queue any number of unread responses.
   */
  private boolean canTake(ChannelHandlerContext context, Object message) {
    if (pacer.isWaiting()) {
      return false;
    }
    if (reading != Reading.HEAD || lastRequestRead || !(message instanceof HttpRequest head)) {
      return true;
    }
    return passed == 0
        && context.channel().isWritable()
        && (envelopes.handles(head) ? !responses.isFull() : responses.isEmpty());
  }

  private void take(ChannelHandlerContext context, Object message) {
    switch (reading) {
      case HEAD -> takeHead(context, message);
      case OWN_BODY -> takeBody(context, (HttpContent) message);
      case UNWANTED_BODY -> {
        if (message instanceof LastHttpContent) {
          reading = Reading.HEAD;
        }
        ReferenceCountUtil.release(message);
      }
      case PASSED_BODY -> pass(context, message);
    }
  }

  private void takeHead(ChannelHandlerContext context, Object message) {
    if (lastRequestRead) {
      ReferenceCountUtil.release(message);
    } else if (!(message instanceof HttpRequest head)) {
      pass(context, message);
    } else if (envelopes.handles(head)) {
      begin(context, head);
      if (message instanceof HttpContent whole) {
        take(context, whole);
      }
    } else {
      passed++;
      passedRequests.add(head);
      pass(context, message);
    }
  }

  private void pass(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest || message instanceof HttpContent) {
      reading = message instanceof LastHttpContent ? Reading.HEAD : Reading.PASSED_BODY;
    }
    if (message instanceof LastHttpContent) {
      passedRequests.completed(context.channel());
    }
    passedOn = true;
    context.fireChannelRead(message);
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    RequestEnvelope begun = envelopes.of(context.channel(), head);
    envelope = begun;
    pacer.begin(begun.context().caller());
    lastRequestRead = !begun.keepsConnection();
    boolean continues = HttpUtil.is100ContinueExpected(head);
    HttpReply reply = envelopes.earlyResponse(begun);
    if (reply == null) {
      reading = Reading.OWN_BODY;
      continueWanted = continues;
      return;
    }
    reading = Reading.UNWANTED_BODY;
    // Without a 100 Continue, the client may or may not send the body (RFC 9110 section 10.1.1).
    lastRequestRead |= continues;
    respond(context, begun, reply);
  }

  private void takeBody(ChannelHandlerContext context, HttpContent part) {
    RequestEnvelope current = current();
    try {
      boolean last = part instanceof LastHttpContent;
      if (part.decoderResult().isFailure()) {
        lastRequestRead = true;
        refuse(context, current, HttpProblems.malformedBody(), last);
      } else if (requestReader.exceedsLimit(part.content())) {
        refuse(context, current, HttpProblems.bodyTooLarge(), last);
      } else if (last) {
        reading = Reading.HEAD;
        respond(context, current, part);
      } else {
        requestReader.add(part.content(), context.alloc());
      }
    } finally {
      part.release();
    }
  }

  private RequestEnvelope current() {
    RequestEnvelope current = envelope;
    if (current == null) {
      throw new IllegalStateException("a body came without its head");
    }
    return current;
  }

  private void refuse(
      ChannelHandlerContext context, RequestEnvelope current, Problem error, boolean last) {
    reading = last ? Reading.HEAD : Reading.UNWANTED_BODY;
    requestReader.clear();
    respond(context, current, HttpReply.problem(current, error));
  }

  private void respond(ChannelHandlerContext context, RequestEnvelope begun, HttpContent lastPart) {
    RequestEnvelope current = envelopes.reauthenticate(context.channel(), begun);
    ParsedGenerateRequest request;
    try {
      request =
          service.resolve(
              current, requestReader.read(lastPart.content(), current, context.alloc()));
    } catch (ProblemException e) {
      requestReader.clear();
      requestReader.takeBody();
      respond(context, current, HttpReply.problem(current, e.problem()));
      return;
    }
    byte[] body = requestReader.takeBody();
    switch (pacer.decide(current.context().caller(), request.count(), body.length)) {
      case SERVE -> {
        if (!responder.tryIssue(context, current, request, isLast())) {
          responder.issueLater(
              context, current, request, body, lastRequestRead, () -> proceed(context));
        }
      }
      case REFUSE -> responder.refuse(context, current, request, BatchPacer.NO_ROOM, isLast());
      case LATE -> responder.refuse(context, current, request, RunningRequest.LATE, isLast());
      case WAIT -> {
        responder.delay();
        // The body is read again later, under the access rules of that time.
        envelope = current;
        reading = Reading.OWN_BODY;
        continueWanted = false;
        held.addFirst(new DefaultLastHttpContent(Unpooled.wrappedBuffer(body)));
      }
    }
  }

  private void respond(ChannelHandlerContext context, RequestEnvelope current, HttpReply reply) {
    responder.respond(context, current, reply, isLast());
  }

  /** Returns whether the connection closes after the response to the request just read. */
  private boolean isLast() {
    return lastRequestRead || (closeWanted != null && responses.isEmpty() && held.isEmpty());
  }

  /** Resumes sending and reading after whatever blocked them has cleared. */
  private void proceed(ChannelHandlerContext context) {
    if (proceeding) {
      return;
    }
    proceeding = true;
    try {
      while (responses.sendReady(context, closeWanted != null && noInputPending())
          || takeHeld(context)) {}
    } finally {
      proceeding = false;
    }
    if (!inBatch) {
      sendContinue(context);
      responses.flush(context);
      if (passedOn) {
        passedOn = false;
        context.fireChannelReadComplete();
      }
    }
    if (readWanted && mayRead(context)) {
      readWanted = false;
      context.read();
    }
    closeIfQuiet(context);
  }

  private boolean takeHeld(ChannelHandlerContext context) {
    Object next = held.peek();
    if (next == null || !canTake(context, next)) {
      return false;
    }
    held.remove();
    takeOrClose(context, next);
    return true;
  }

  private boolean mayRead(ChannelHandlerContext context) {
    return held.isEmpty()
        && !responses.isFull()
        && context.channel().isWritable()
        && (closeWanted == null || reading == Reading.OWN_BODY);
  }

  private void sendContinue(ChannelHandlerContext context) {
    if (continueWanted && reading == Reading.OWN_BODY && responses.isEmpty()) {
      continueWanted = false;
      if (!requestReader.hasBegun()) {
        ContinueResponse.send(context);
      }
    }
  }

  /** Returns whether the connection is idle, so that a new request could be served immediately. */
  boolean isIdle() {
    return reading == Reading.HEAD
        && passed == 0
        && held.isEmpty()
        && responses.isEmpty()
        && !responses.hasEnded()
        && !lastRequestRead
        && closeWanted == null;
  }

  /** Sets the result of the next request, which has been tried already and must count only once. */
  void failNext(Problem problem) {
    responder.failNext(problem);
  }

  /** Returns whether a request for this many IDs can be served without waiting. */
  boolean hasRoom(int count) {
    return pacer.hasRoom(count);
  }

  private boolean noInputPending() {
    return held.isEmpty() && reading != Reading.OWN_BODY;
  }

  private boolean isQuiet() {
    return responses.isEmpty() && noInputPending();
  }

  private void closeIfQuiet(ChannelHandlerContext context) {
    ChannelPromise promise = closeWanted;
    if (promise != null && !responses.hasEnded() && isQuiet()) {
      closeWanted = null;
      lastRequestRead = true;
      responses.flush(context);
      // Close only after the pending writes have reached the socket.
      var _ =
          context
              .writeAndFlush(Unpooled.EMPTY_BUFFER)
              .addListener(_ -> {
                var _ = context.close(promise);
              });
    }
  }
}
