package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.service.IdText;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests whose bytes fit the {@link RequestPattern} of the one before, without decoding
 * them again: who asks for IDs mostly asks for the same all the time. Stands before the
 * connection's codec of HTTP/1.
 *
 * <ol>
 *   <li>Only bytes that the codec has taken for one whole request are recognised, and only where a
 *       request begins: so it would take them for the same request again.
 *   <li>What can't be answered from memory, or not yet, goes to the codec as if nothing had been
 *       here; nothing was issued for it.
 *   <li>What was judged of the one before holds for the next only as long as nothing has changed by
 *       which callers are judged.
 *   <li>Answers leave in the order of their requests: those from here do before the codec is given
 *       anything more.
 *   <li>Where it can't be told for certain where a request ends, or nothing is repeated, this
 *       handler leaves the pipeline for good.
 * </ol>
 */
final class RepeatedRequests extends ChannelInboundHandlerAdapter {

  /** Longer requests are not remembered. */
  private static final int REMEMBERED_BYTES_MAX = 1_024;

  /** After so many requests in a row that none was like the one before, nothing is expected. */
  private static final int CHANGES_MAX = 1_000;

  /** More is handed to the socket's queue, which counts it and says when it is full. */
  private static final int KEPT_BYTES_MAX = 16 << 10;

  private static final int HEAD_END = 0x0D0A0D0A; // CR LF CR LF

  private final GenerateHandler handler;
  private final DecodedRequests decoded;
  private final Desk desk;
  private final AnswerBytes answerBytes;

  /**
   * A request that was answered.
   *
   * @param generation under which it was judged
   */
  private record Remembered(RequestPattern pattern, Ask ask, long generation) {}

  private @Nullable Remembered last;

  /** Under which the request is judged that is decoded now. */
  private long generation;

  private int changes;

  /** The last four bytes of a head that has begun. */
  private int headTail;

  private boolean inHead;

  /** How much of a body is still to come. */
  private long bodyBytesLeft;

  private @Nullable ByteBuf answers;
  private boolean flushNeeded;
  private boolean left;

  RepeatedRequests(
      GenerateHandler handler, DecodedRequests decoded, Desk desk, AnswerBytes answerBytes) {
    this.handler = handler;
    this.decoded = decoded;
    this.desk = desk;
    this.answerBytes = answerBytes;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf bytes)) {
      context.fireChannelRead(message);
      return;
    }
    boolean done = false;
    try {
      while (bytes.isReadable() && !left) {
        if (inHead || bodyBytesLeft > 0 || !answerLikeLast(context, bytes)) {
          passRequest(context, bytes);
        }
      }
      if (bytes.isReadable()) {
        pass(context, bytes, bytes.readableBytes());
      }
      done = true;
    } finally {
      bytes.release();
      if (!done) {
        // Without memory, say: an answer is missing, and the next one would pass for it.
        var _ = context.close();
      }
    }
    if (left && !context.isRemoved()) {
      flush(context);
      context.pipeline().remove(this);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    flush(context);
    context.fireChannelReadComplete();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    ByteBuf unsent = answers;
    answers = null;
    if (unsent != null) {
      unsent.release();
    }
  }

  /** Whether the next bytes were the last request again, and could be answered from memory. */
  private boolean answerLikeLast(ChannelHandlerContext context, ByteBuf bytes) {
    Remembered known = last;
    if (known == null || known.generation() != desk.generation()) {
      return false;
    }
    RequestPattern.Match match = known.pattern().match(bytes);
    if (match == null
        || !handler.isAtRest()
        || !context.channel().isWritable()
        || AccessLog.isOn()) {
      return false;
    }
    IdText text = desk.tryIssueAgain(known.ask());
    if (text == null) {
      return false;
    }
    bytes.skipBytes(match.lengthBytes());
    changes = 0;
    ByteBuf sent = answers;
    if (sent == null) {
      sent = context.alloc().directBuffer(AnswerBytes.HEAD_BYTES_MAX + text.length());
      answers = sent;
    }
    answerBytes.write(sent, known.ask(), match.requestId(), text);
    if (sent.readableBytes() >= KEPT_BYTES_MAX) {
      writeAnswers(context);
    }
    return true;
  }

  private void flush(ChannelHandlerContext context) {
    writeAnswers(context);
    if (flushNeeded) {
      flushNeeded = false;
      context.flush();
    }
  }

  private void writeAnswers(ChannelHandlerContext context) {
    ByteBuf sent = answers;
    if (sent != null) {
      answers = null;
      flushNeeded = true;
      var _ = context.write(sent, context.voidPromise());
    }
  }

  /** Gives the codec the next request, or what is here of it, and looks what it made of that. */
  private void passRequest(ChannelHandlerContext context, ByteBuf bytes) {
    int begin = bytes.readerIndex();
    boolean whole = !inHead && bodyBytesLeft == 0;
    if (whole) {
      decoded.begin();
      generation = desk.generation();
    }
    if (bodyBytesLeft == 0 && !passHead(context, bytes)) {
      return;
    }
    if (bodyBytesLeft > 0) {
      int here = (int) Math.min(bodyBytesLeft, bytes.readableBytes());
      if (here > 0) {
        pass(context, bytes, here);
        bodyBytesLeft -= here;
      }
      if (bodyBytesLeft > 0) {
        return;
      }
      left |= decoded.end() != DecodedRequests.End.OF_REQUEST;
    }
    if (!left) {
      remember(bytes, begin, whole);
    }
  }

  /** Passes a head, or what is here of it; returns whether it has ended. */
  private boolean passHead(ChannelHandlerContext context, ByteBuf bytes) {
    if (!inHead) {
      inHead = true;
      headTail = 0;
    }
    int end = bytes.forEachByte(this::isInHead);
    if (end < 0) {
      pass(context, bytes, bytes.readableBytes());
      return false;
    }
    inHead = false;
    pass(context, bytes, end + 1 - bytes.readerIndex());
    switch (decoded.end()) {
      case OF_REQUEST -> {}
      case OF_HEAD -> {
        bodyBytesLeft = decoded.bodyBytes();
        left = bodyBytesLeft <= 0;
      }
      case UNKNOWN -> left = true;
    }
    return !left;
  }

  private boolean isInHead(byte next) {
    headTail = (headTail << Byte.SIZE) | (next & 0xFF);
    return headTail != HEAD_END;
  }

  /** A request has ended: the next one may be the same. */
  private void remember(ByteBuf bytes, int begin, boolean whole) {
    int length = bytes.readerIndex() - begin;
    DecodedRequests.Repeatable request = decoded.repeatable();
    if (++changes > CHANGES_MAX) {
      left = true;
    } else if (request != null && whole && length <= REMEMBERED_BYTES_MAX) {
      RequestPattern pattern =
          RequestPattern.of(ByteBufUtil.getBytes(bytes, begin, length), request.head());
      last = pattern == null ? null : new Remembered(pattern, request.ask(), generation);
    }
  }

  private void pass(ChannelHandlerContext context, ByteBuf bytes, int length) {
    writeAnswers(context);
    context.fireChannelRead(bytes.readRetainedSlice(length));
  }
}
