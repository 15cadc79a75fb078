package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.http.edge.AccessLog;
import io.tidemark.node.service.IdText;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Result;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves requests whose bytes match the {@link RequestPattern} of the previous request, without
 * decoding them. Most clients send the same request over and over. Sits before the HTTP/1 codec.
 *
 * <ol>
 *   <li>Only bytes that the codec decoded as one complete request are cached, and they are matched
 *       only at a request boundary. The codec would therefore decode a match as the same request.
 *   <li>A request that can't be served from memory right now goes to the codec unchanged, with no
 *       IDs issued for it.
 *   <li>The cached access decision is valid only until the access rules change.
 *   <li>Responses stay in request order: this handler writes its own before passing more bytes to
 *       the codec.
 *   <li>The handler removes itself if a request boundary is uncertain or requests rarely repeat.
 * </ol>
 */
final class RepeatedRequests extends ChannelInboundHandlerAdapter {

  /** Longer requests are not cached. */
  private static final int CACHED_BYTES_MAX = 1_024;

  /** The handler removes itself after this many cache misses that hits have not made up for. */
  private static final int MISSES_MAX = 1_000;

  /** How many misses a hit makes up for. Callers who share a connection have some by chance. */
  private static final int MISSES_PER_HIT = 4;

  /** Building a pattern is costly, so beyond this many misses only one in this many builds one. */
  private static final int MISSES_PER_PATTERN = 32;

  /** Beyond this, responses go to the socket's queue, which applies backpressure. */
  private static final int BUFFERED_BYTES_MAX = 16 << 10;

  private static final int HEAD_END = 0x0D0A0D0A; // CR LF CR LF

  private final GenerateHandler handler;
  private final DecodedRequests decoded;
  private final GenerateService service;
  private final ResponseEncoder encoder;

  /**
   * The cached request.
   *
   * @param generation the access generation in which it was authorized
   */
  private record Cached(
      RequestPattern pattern,
      ParsedGenerateRequest request,
      long generation,
      RequestMeters.Counts counts) {}

  private @Nullable Cached last;

  /** The access generation when decoding of the current request began. */
  private long generation;

  private int misses;

  /** The last four bytes of the headers read so far. */
  private int headTail;

  private boolean inHead;

  /** How much of a body is still to come. */
  private long bodyBytesLeft;

  private @Nullable ByteBuf responses;

  /** How many responses are in {@link #responses}. All are to the cached request. */
  private int uncounted;

  private boolean flushNeeded;
  private boolean disabled;

  RepeatedRequests(
      GenerateHandler handler,
      DecodedRequests decoded,
      GenerateService service,
      ResponseEncoder encoder) {
    this.handler = handler;
    this.decoded = decoded;
    this.service = service;
    this.encoder = encoder;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!(message instanceof ByteBuf bytes)) {
      context.fireChannelRead(message);
      return;
    }
    boolean done = false;
    try {
      while (bytes.isReadable() && !disabled) {
        if (inHead || bodyBytesLeft > 0 || !serveRepeat(context, bytes)) {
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
        // After a failure such as running out of memory, a response is missing, and the client
        // would mistake the next one for it.
        var _ = context.close();
      }
    }
    if (disabled && !context.isRemoved()) {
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
    ByteBuf unsent = responses;
    responses = null;
    if (unsent != null) {
      unsent.release();
    }
  }

  /**
   * Serves the next bytes from memory if they repeat the cached request. Returns whether it did.
   */
  private boolean serveRepeat(ChannelHandlerContext context, ByteBuf bytes) {
    Cached cached = last;
    if (cached == null || cached.generation() != service.generation()) {
      return false;
    }
    RequestPattern.Match match = cached.pattern().match(bytes);
    if (match == null
        || !handler.isIdle()
        || !handler.hasRoom(cached.request().count())
        || !context.channel().isWritable()
        || AccessLog.isEnabled()) {
      return false;
    }
    Result<IdText> result = service.tryIssueRepeat(cached.request());
    if (!(result instanceof Result.Success<IdText>(IdText text))) {
      if (result instanceof Result.Failure<IdText>(Problem problem)) {
        handler.failNext(problem);
      }
      return false;
    }
    bytes.skipBytes(match.lengthBytes());
    misses = Math.max(0, misses - MISSES_PER_HIT);
    ByteBuf sent = responses;
    if (sent == null) {
      sent = context.alloc().directBuffer(ResponseEncoder.HEAD_BYTES_MAX + text.length());
      responses = sent;
    }
    encoder.write(sent, cached.request(), match.requestId(), text);
    uncounted++;
    if (sent.readableBytes() >= BUFFERED_BYTES_MAX) {
      writeResponses(context);
    }
    return true;
  }

  private void flush(ChannelHandlerContext context) {
    writeResponses(context);
    if (flushNeeded) {
      flushNeeded = false;
      context.flush();
    }
  }

  private void writeResponses(ChannelHandlerContext context) {
    ByteBuf sent = responses;
    if (sent != null) {
      Objects.requireNonNull(last).counts().add(HttpResponseStatus.OK.code(), uncounted);
      uncounted = 0;
      responses = null;
      flushNeeded = true;
      var _ = context.write(sent, context.voidPromise());
    }
  }

  /** Passes the available bytes of the next request to the codec, and checks what it decoded. */
  private void passRequest(ChannelHandlerContext context, ByteBuf bytes) {
    int begin = bytes.readerIndex();
    boolean whole = !inHead && bodyBytesLeft == 0;
    if (whole) {
      decoded.begin();
      generation = service.generation();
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
      disabled |= decoded.end() != DecodedRequests.End.OF_REQUEST;
    }
    if (!disabled) {
      cache(bytes, begin, whole);
    }
  }

  /**
   * Passes the available header bytes to the codec, and returns whether the headers are complete.
   */
  private boolean passHead(ChannelHandlerContext context, ByteBuf bytes) {
    if (!inHead) {
      inHead = true;
      headTail = 0;
    }
    int end = headEnd(bytes);
    if (end < 0) {
      pass(context, bytes, bytes.readableBytes());
      return false;
    }
    inHead = false;
    pass(context, bytes, end - bytes.readerIndex());
    switch (decoded.end()) {
      case OF_REQUEST -> {}
      case OF_HEAD -> {
        bodyBytesLeft = decoded.bodyBytes();
        disabled = bodyBytesLeft <= 0;
      }
      case UNKNOWN -> disabled = true;
    }
    return !disabled;
  }

  /**
   * Returns the index after the headers, or -1 if more are to come. Looks only at the end of each
   * line, because a token makes a long one.
   */
  private int headEnd(ByteBuf bytes) {
    int begin = bytes.readerIndex();
    while (begin < bytes.writerIndex()) {
      int lineFeed = bytes.indexOf(begin, bytes.writerIndex(), (byte) '\n');
      int end = lineFeed < 0 ? bytes.writerIndex() : lineFeed + 1;
      for (int at = Math.max(begin, end - Integer.BYTES); at < end; at++) {
        headTail = (headTail << Byte.SIZE) | bytes.getUnsignedByte(at);
      }
      if (headTail == HEAD_END) {
        return end;
      }
      begin = end;
    }
    return -1;
  }

  /** Caches a completed request, since the next one may be identical. */
  private void cache(ByteBuf bytes, int begin, boolean whole) {
    int length = bytes.readerIndex() - begin;
    DecodedRequests.Repeatable request = decoded.repeatable();
    if (++misses > MISSES_MAX) {
      disabled = true;
    } else if (request != null
        && whole
        && length <= CACHED_BYTES_MAX
        && (misses < MISSES_PER_PATTERN || misses % MISSES_PER_PATTERN == 0)) {
      RequestPattern pattern =
          RequestPattern.of(ByteBufUtil.getBytes(bytes, begin, length), request.head());
      RequestMeters.Counts counts =
          service.meters().of(request.head(), request.request().request().context().caller());
      last = pattern == null ? null : new Cached(pattern, request.request(), generation, counts);
    }
  }

  private void pass(ChannelHandlerContext context, ByteBuf bytes, int length) {
    writeResponses(context);
    context.fireChannelRead(bytes.readRetainedSlice(length));
  }
}
