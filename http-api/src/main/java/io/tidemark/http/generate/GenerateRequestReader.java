package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.tidemark.http.edge.RequestContexts;
import io.tidemark.http.problem.ServerLimits;
import org.jspecify.annotations.Nullable;

/**
 * Collects a request's body and parses it together with the query. Connections usually repeat the
 * same request, so the last parse result is cached for any caller. Confined to the connection's
 * event loop.
 */
final class GenerateRequestReader {

  /** Requests with a longer query and body are not cached. */
  private static final int CACHED_BYTES_MAX = 256;

  private static final byte[] NO_BYTES = new byte[0];

  private @Nullable ByteBuf collected;
  private byte[] latestBytes = NO_BYTES;
  private byte[] lastBytes = NO_BYTES;
  private String lastQuery = "";
  private ByteBuf lastBody = Unpooled.EMPTY_BUFFER;
  private ParsedGenerateRequest lastRequest =
      ParsedGenerateRequest.empty(RequestContexts.ANYONE, false);

  /** Returns whether part of the body has arrived. */
  boolean hasBegun() {
    return collected != null;
  }

  /**
   * Adds a part of the body.
   *
   * @return false if the body is too large
   */
  boolean add(ByteBuf part, ByteBufAllocator allocator) {
    ByteBuf body = collected;
    int length = body == null ? 0 : body.readableBytes();
    if (part.readableBytes() > ServerLimits.BODY_BYTES_MAX - length) {
      return false;
    }
    if (part.isReadable()) {
      if (body == null) {
        body = allocator.buffer(part.readableBytes(), ServerLimits.BODY_BYTES_MAX);
        collected = body;
      }
      body.writeBytes(part);
    }
    return true;
  }

  /**
   * Parses the request when the last part of its body arrives.
   *
   * @param part the last part, not yet added
   */
  ParsedGenerateRequest read(ByteBuf part, RequestEnvelope envelope, ByteBufAllocator allocator) {
    ByteBuf body = collected;
    if (body == null) {
      return read(part, envelope);
    }
    add(part, allocator);
    try {
      return read(body, envelope);
    } finally {
      clear();
    }
  }

  /** Returns whether this part would take the body over the size limit. */
  boolean exceedsLimit(ByteBuf part) {
    ByteBuf body = collected;
    int length = body == null ? 0 : body.readableBytes();
    return part.readableBytes() > ServerLimits.BODY_BYTES_MAX - length;
  }

  /** Discards the collected body. */
  void clear() {
    ByteBuf body = collected;
    collected = null;
    if (body != null) {
      body.release();
    }
  }

  private ParsedGenerateRequest read(ByteBuf body, RequestEnvelope envelope) {
    boolean plain = envelope.wantsPlain();
    String query = envelope.query();
    if (body.isReadable()) {
      envelope.requireReadableBody();
    } else if (query.isEmpty()) {
      return ParsedGenerateRequest.empty(envelope.context(), plain);
    }
    if (plain == lastRequest.plain()
        && query.equals(lastQuery)
        && ByteBufUtil.equals(body, lastBody)) {
      latestBytes = lastBytes;
      return lastRequest.withContext(envelope.context());
    }
    byte[] bytes = ByteBufUtil.getBytes(body);
    ParsedGenerateRequest request =
        ParsedGenerateRequest.read(envelope.context(), query, bytes, plain);
    latestBytes = bytes;
    if (query.length() + bytes.length <= CACHED_BYTES_MAX) {
      lastBytes = bytes;
      lastQuery = query;
      lastBody = Unpooled.wrappedBuffer(bytes);
      lastRequest = request;
    }
    return request;
  }

  /** Returns the body of the request that was just read, and forgets it. */
  byte[] takeBody() {
    byte[] bytes = latestBytes;
    latestBytes = NO_BYTES;
    return bytes;
  }
}
