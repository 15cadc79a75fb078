package io.tidemark.http.generate;

import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import org.jspecify.annotations.Nullable;

/**
 * Records what the codec decoded from the bytes that it last received. {@link GenerateHandler}
 * writes it and {@link RepeatedRequests} reads it. Confined to the connection's event loop.
 */
final class DecodedRequests {

  /** Where the bytes passed to the codec ended. */
  enum End {
    /** After exactly one complete request. */
    OF_REQUEST,
    /** After the headers of one request whose body, of known length, is still to come. */
    OF_HEAD,
    /** Anywhere else, or at an unknown position. */
    UNKNOWN
  }

  /** A request whose repeats can be served without decoding. */
  record Repeatable(HttpRequest head, ParsedGenerateRequest request) {}

  private int heads;
  private int parts;
  private int ends;
  private @Nullable HttpRequest head;
  private @Nullable Repeatable repeatable;

  /** Resets the state, because the next bytes start a request. */
  void begin() {
    heads = 0;
    parts = 0;
    ends = 0;
    head = null;
    repeatable = null;
  }

  /** Records a message from the codec. */
  void observe(Object message) {
    if (message instanceof HttpRequest request) {
      heads++;
      head = request;
    }
    if (message instanceof HttpContent) {
      parts++;
    }
    if (message instanceof LastHttpContent) {
      ends++;
    }
  }

  /** Returns whether only one request was decoded since {@link #begin}. No other is cached. */
  boolean isFirst() {
    return heads == 1;
  }

  /**
   * Marks a request as served from memory, so that identical bytes can be served the same way.
   *
   * @param served ignored unless it is the latest decoded request, which a held one may not be
   */
  @SuppressWarnings("ReferenceEquality") // The same instance, not an equal one.
  void markRepeatable(HttpRequest served, ParsedGenerateRequest request) {
    if (served == head) {
      repeatable = new Repeatable(served, request);
    }
  }

  /** Returns the request if identical bytes can be served without decoding, otherwise null. */
  @Nullable Repeatable repeatable() {
    return repeatable;
  }

  /** Returns where the bytes since {@link #begin} ended. */
  End end() {
    HttpRequest only = head;
    if (heads != 1 || only == null || only.decoderResult().isFailure() || ends > 1) {
      return End.UNKNOWN;
    }
    if (ends == 1) {
      return End.OF_REQUEST;
    }
    return parts == 0 && !HttpUtil.isTransferEncodingChunked(only) ? End.OF_HEAD : End.UNKNOWN;
  }

  /** Returns the length of the body that is still to come. */
  long bodyBytes() {
    HttpRequest only = head;
    return only == null ? 0 : HttpUtil.getContentLength(only, 0L);
  }
}
