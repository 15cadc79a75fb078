package io.tidemark.http.generate;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpResponse;
import io.tidemark.clock.Ticker;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.service.IssueRequest;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Queues the responses of one connection and sends them in request order (RFC 9112 section 9.3.2).
 *
 * <ol>
 *   <li>A response that is ready early waits for those before it.
 *   <li>The queue holds at most {@link #RESPONSES_MAX} responses, and not many more IDs than one
 *       request may ask for.
 *   <li>Nothing is sent after a response that closes the connection.
 * </ol>
 *
 * <p>Confined to the connection's event loop.
 */
final class ResponseQueue {

  /** The maximum number of in-flight requests per connection. */
  static final int RESPONSES_MAX = 64;

  private static final int IDS_MAX = IssueRequest.COUNT_MAX;

  private final DateHeader dates;
  private final Ticker ticker;
  private final ArrayDeque<Slot> slots = new ArrayDeque<>(0);
  private long queuedIds;
  private boolean flushNeeded;
  private boolean ended;

  ResponseQueue(DateHeader dates, Ticker ticker) {
    this.dates = dates;
    this.ticker = ticker;
  }

  /** The queue position of a response that is not ready or can't be sent yet. */
  static final class Slot {

    private final RequestEnvelope envelope;
    private final int count;
    private final boolean last;
    private @Nullable HttpReply reply;

    private Slot(RequestEnvelope envelope, int count, boolean last) {
      this.envelope = envelope;
      this.count = count;
      this.last = last;
    }
  }

  boolean isEmpty() {
    return slots.isEmpty();
  }

  /** Returns whether further requests must wait. */
  boolean isFull() {
    return slots.size() >= RESPONSES_MAX || queuedIds >= IDS_MAX;
  }

  /** Returns whether the connection is closing, so that nothing more will be sent. */
  boolean hasEnded() {
    return ended;
  }

  /**
   * Sends a response, or queues it behind earlier ones.
   *
   * @param last whether to close the connection after it
   */
  void add(ChannelHandlerContext context, RequestEnvelope envelope, HttpReply reply, boolean last) {
    if (slots.isEmpty()) {
      send(context, envelope, reply, last);
    } else {
      // The IDs are already encoded, so estimate their count from the body size.
      reserve(envelope, Math.max(1, reply.body().readableBytes() / Byte.SIZE), last).reply = reply;
    }
  }

  /**
   * Reserves a position for a response that is not ready yet.
   *
   * @param count how many IDs it will contain
   * @param last whether to close the connection after it
   */
  Slot reserve(RequestEnvelope envelope, int count, boolean last) {
    Slot slot = new Slot(envelope, count, last);
    slots.add(slot);
    queuedIds += count;
    return slot;
  }

  /** Supplies the response for a reserved position. {@link #sendReady} sends it. */
  void fill(Slot slot, HttpReply reply) {
    if (ended) {
      reply.body().release();
    } else {
      slot.reply = reply;
    }
  }

  /**
   * Sends the ready responses at the head of the queue.
   *
   * @param lastIfEmpty whether to close the connection after the response that empties the queue
   * @return whether any were sent
   */
  boolean sendReady(ChannelHandlerContext context, boolean lastIfEmpty) {
    boolean sent = false;
    while (!ended) {
      Slot slot = slots.peek();
      HttpReply reply = slot == null ? null : slot.reply;
      if (slot == null || reply == null) {
        break;
      }
      slots.remove();
      queuedIds -= slot.count;
      send(context, slot.envelope, reply, slot.last || (lastIfEmpty && slots.isEmpty()));
      sent = true;
    }
    return sent;
  }

  /** Flushes the written responses to the socket. */
  void flush(ChannelHandlerContext context) {
    if (flushNeeded) {
      flushNeeded = false;
      context.flush();
    }
  }

  /** Discards unsent responses because the connection is closing. */
  void end() {
    ended = true;
    for (Slot slot : slots) {
      HttpReply reply = slot.reply;
      if (reply != null) {
        reply.body().release();
      }
    }
    slots.clear();
    queuedIds = 0;
  }

  private void send(
      ChannelHandlerContext context, RequestEnvelope envelope, HttpReply reply, boolean last) {
    if (ended) {
      reply.body().release();
      return;
    }
    if (AccessLog.isEnabled()) {
      log(envelope, reply);
    }
    FullHttpResponse message = reply.message(envelope, dates.now(), last);
    flushNeeded = true;
    if (last) {
      end();
      var _ = context.write(message).addListener(ChannelFutureListener.CLOSE);
    } else {
      var _ = context.write(message, context.voidPromise());
    }
  }

  private void log(RequestEnvelope envelope, HttpReply reply) {
    AccessLog.write(
        envelope.method(),
        envelope.head().uri(),
        reply.status().code(),
        ticker.nanos() - envelope.startNanos(),
        envelope.id(),
        envelope.traceparent());
  }
}
