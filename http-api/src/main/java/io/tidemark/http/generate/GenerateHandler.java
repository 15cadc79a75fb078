package io.tidemark.http.generate;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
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
import io.tidemark.http.edge.Refusal;
import io.tidemark.http.edge.RefusedException;
import io.tidemark.http.edge.Ticker;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Answers the route's requests of one connection, and browsers that ask whether a page may call any
 * route; passes the others on to the framework.
 *
 * <ol>
 *   <li>Answers leave in the order of their requests, the framework's included: a request of the
 *       one sort is held while requests of the other are under way.
 *   <li>Nothing blocks: what can't be answered from memory is waited for elsewhere, and the
 *       requests behind it are answered meanwhile, up to what {@link AnswerLine} keeps.
 *   <li>While a request is held, the line of answers is full, or the peer doesn't read, nothing
 *       more is read; what is held was read at once.
 *   <li>What one read brought is answered with one flush.
 *   <li>A close that the server asks for comes after the answers to what was read.
 * </ol>
 */
final class GenerateHandler extends ChannelDuplexHandler {

  private final Desk desk;
  private final AnswerLine answers;
  private final DecodedRequests decoded;
  private final HttpCalls calls;
  private final AskReader asks = new AskReader();
  private final ArrayDeque<Object> held = new ArrayDeque<>(0);

  /** Whose request the next message belongs to. */
  private Reading reading = Reading.HEAD;

  private @Nullable HttpCall call;

  /** How many requests the framework has not answered yet. */
  private int passed;

  private boolean inBatch;
  private boolean proceeding;
  private boolean passedOn;
  private boolean continueWanted;
  private boolean readWanted;
  private boolean lastRequestRead;
  private boolean closesAtOnce;
  private @Nullable ChannelPromise closeWanted;

  private enum Reading {
    /** None: a request begins. */
    HEAD,
    /** The body of one that will be answered here. */
    OWN_BODY,
    /** The body of one that has been answered here. */
    UNWANTED_BODY,
    /** The body of one that the framework answers. */
    PASSED_BODY
  }

  GenerateHandler(Desk desk, AnswerLine answers, DecodedRequests decoded, Ticker ticker) {
    this.desk = desk;
    this.answers = answers;
    this.decoded = decoded;
    this.calls = desk.calls(ticker);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    inBatch = true;
    decoded.note(message);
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
        // Without memory, say: an answer is missing, and the next one would pass for it.
        var _ = context.close();
      }
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    inBatch = false;
    passedOn = false;
    sendContinue(context);
    answers.flush(context);
    context.fireChannelReadComplete();
    closeIfQuiet(context);
  }

  /** The framework wants more; it gets nothing while something is held. */
  @Override
  public void read(ChannelHandlerContext context) {
    if (mayRead(context)) {
      context.read();
    } else {
      readWanted = true;
    }
  }

  /** An answer of the framework. */
  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    boolean interim = false;
    if (message instanceof HttpResponse response) {
      interim = response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
      lastRequestRead |=
          response
              .headers()
              .containsValue(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE, true);
      if (response.status().code() == HttpResponseStatus.NOT_MODIFIED.code()) {
        // The framework says 0, and it would be the length of what the caller has already.
        response.headers().remove(HttpHeaderNames.CONTENT_LENGTH);
      }
    }
    boolean whole = message instanceof LastHttpContent && !interim;
    var _ = context.write(message, promise);
    if (whole && --passed == 0 && !held.isEmpty()) {
      // Not from within the framework's own writing.
      context.executor().execute(() -> proceed(context));
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    if (closesAtOnce || answers.hasEnded() || lastRequestRead) {
      answers.flush(context);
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
      closesAtOnce = true; // Who begins a body and doesn't go on is not waited for.
    }
    context.fireUserEventTriggered(event);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    forget();
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    forget();
  }

  private void forget() {
    answers.end();
    asks.clear();
    held.forEach(ReferenceCountUtil::release);
    held.clear();
    ChannelPromise promise = closeWanted;
    closeWanted = null;
    if (promise != null) {
      promise.trySuccess();
    }
  }

  /** Bodies follow their heads; a head must not overtake the answers of the other sort. */
  private boolean canTake(ChannelHandlerContext context, Object message) {
    if (reading != Reading.HEAD || lastRequestRead || !(message instanceof HttpRequest head)) {
      return true;
    }
    return calls.isOwn(head)
        ? passed == 0 && !answers.isFull() && context.channel().isWritable()
        : answers.isEmpty();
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
    } else if (calls.isOwn(head)) {
      begin(context, head);
      if (message instanceof HttpContent whole) {
        take(context, whole);
      }
    } else {
      passed++;
      pass(context, message);
    }
  }

  private void pass(ChannelHandlerContext context, Object message) {
    if (message instanceof HttpRequest || message instanceof HttpContent) {
      reading = message instanceof LastHttpContent ? Reading.HEAD : Reading.PASSED_BODY;
    }
    passedOn = true;
    context.fireChannelRead(message);
  }

  private void begin(ChannelHandlerContext context, HttpRequest head) {
    HttpCall begun = calls.of(context.channel(), head);
    call = begun;
    lastRequestRead = !begun.keepsConnection();
    boolean continues = HttpUtil.is100ContinueExpected(head);
    HttpReply reply = begun.answeredUnread();
    if (reply == null) {
      reading = Reading.OWN_BODY;
      continueWanted = continues;
      return;
    }
    reading = Reading.UNWANTED_BODY;
    // The caller may or may not send the body that was not asked for (RFC 9110 section 10.1.1).
    lastRequestRead |= continues;
    answer(context, begun, reply);
  }

  private void takeBody(ChannelHandlerContext context, HttpContent part) {
    HttpCall asking = asking();
    try {
      boolean last = part instanceof LastHttpContent;
      if (part.decoderResult().isFailure()) {
        lastRequestRead = true;
        refuse(context, asking, Refusal.brokenBody(), last);
      } else if (asks.isTooMuch(part.content())) {
        refuse(context, asking, Refusal.bodyTooLarge(), last);
      } else if (last) {
        reading = Reading.HEAD;
        answer(context, asking, part);
      } else {
        asks.add(part.content(), context.alloc());
      }
    } finally {
      part.release();
    }
  }

  private HttpCall asking() {
    HttpCall asking = call;
    if (asking == null) {
      throw new IllegalStateException("a body came without its head");
    }
    return asking;
  }

  private void refuse(
      ChannelHandlerContext context, HttpCall asking, Refusal refusal, boolean last) {
    reading = last ? Reading.HEAD : Reading.UNWANTED_BODY;
    asks.clear();
    answer(context, asking, HttpReply.problem(asking, refusal));
  }

  private void answer(ChannelHandlerContext context, HttpCall begun, HttpContent lastPart) {
    HttpCall asking = calls.again(context.channel(), begun);
    Ask ask;
    try {
      ask = desk.addressed(asking, asks.read(lastPart.content(), asking, context.alloc()));
    } catch (RefusedException e) {
      asks.clear();
      answer(context, asking, HttpReply.problem(asking, e.refusal()));
      return;
    }
    HttpReply reply = desk.tryIssue(asking, ask, context.alloc());
    if (reply != null) {
      if (reply.isOfIds() && asking.isRepeatable()) {
        decoded.markRepeatable(asking.head(), ask);
      }
      answer(context, asking, reply);
    } else {
      await(context, asking, ask);
    }
  }

  private void answer(ChannelHandlerContext context, HttpCall asking, HttpReply reply) {
    answers.add(context, asking, reply, isLast());
  }

  /** Whether the connection ends with the answer to the request that was just read. */
  private boolean isLast() {
    return lastRequestRead || (closeWanted != null && answers.isEmpty() && held.isEmpty());
  }

  private void await(ChannelHandlerContext context, HttpCall asking, Ask ask) {
    AnswerLine.Turn turn = answers.keep(asking, ask.count(), lastRequestRead);
    desk.issue(
        context,
        asking,
        ask,
        reply -> {
          answers.fill(turn, reply);
          proceed(context);
        });
  }

  /** Goes on after something that held up others has ended. */
  private void proceed(ChannelHandlerContext context) {
    if (proceeding) {
      return;
    }
    proceeding = true;
    try {
      while (answers.sendReady(context, closeWanted != null && nothingComes())
          || takeHeld(context)) {}
    } finally {
      proceeding = false;
    }
    if (!inBatch) {
      sendContinue(context);
      answers.flush(context);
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
        && !answers.isFull()
        && context.channel().isWritable()
        && (closeWanted == null || reading == Reading.OWN_BODY);
  }

  private void sendContinue(ChannelHandlerContext context) {
    if (continueWanted && reading == Reading.OWN_BODY && answers.isEmpty()) {
      continueWanted = false;
      if (!asks.hasBegun()) {
        InterimAnswer.send(context);
      }
    }
  }

  /** Whether a request that came now would be answered at once, if it can be from memory. */
  boolean isAtRest() {
    return reading == Reading.HEAD
        && passed == 0
        && held.isEmpty()
        && answers.isEmpty()
        && !answers.hasEnded()
        && !lastRequestRead
        && closeWanted == null;
  }

  private boolean nothingComes() {
    return held.isEmpty() && reading != Reading.OWN_BODY;
  }

  private boolean isQuiet() {
    return answers.isEmpty() && nothingComes();
  }

  private void closeIfQuiet(ChannelHandlerContext context) {
    ChannelPromise promise = closeWanted;
    if (promise != null && !answers.hasEnded() && isQuiet()) {
      closeWanted = null;
      lastRequestRead = true;
      answers.flush(context);
      // Behind what the socket has not taken yet.
      var _ =
          context
              .writeAndFlush(Unpooled.EMPTY_BUFFER)
              .addListener(
                  _ -> {
                    var _ = context.close(promise);
                  });
    }
  }
}
