package io.tidemark.http.generate;

import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import org.jspecify.annotations.Nullable;

/**
 * What the codec has made of the bytes that it was given last: {@link GenerateHandler} takes notes,
 * {@link RepeatedRequests} reads them. For the connection's event loop alone.
 */
final class DecodedRequests {

  /** How the bytes that were given last ended. */
  enum End {
    /** With one request, whole. */
    OF_REQUEST,
    /** With one request whose body is still to come, as long as its head says. */
    OF_HEAD,
    /** Otherwise, or nobody can tell. */
    UNKNOWN
  }

  /** A request that may be answered again without being decoded. */
  record Repeatable(HttpRequest head, Ask ask) {}

  private int heads;
  private int parts;
  private int ends;
  private @Nullable HttpRequest head;
  private @Nullable Repeatable repeatable;

  /** The next bytes begin a request. */
  void begin() {
    heads = 0;
    parts = 0;
    ends = 0;
    head = null;
    repeatable = null;
  }

  /** The codec has passed something on. */
  void note(Object message) {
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

  /**
   * A request was answered from memory, and would be again if it came with the same bytes.
   *
   * @param answered another one than the last, if it was held until now
   */
  @SuppressWarnings("ReferenceEquality") // This very one, not one like it.
  void markRepeatable(HttpRequest answered, Ask ask) {
    if (answered == head) {
      repeatable = new Repeatable(answered, ask);
    }
  }

  /** The request, if the same bytes may be answered without decoding them. */
  @Nullable Repeatable repeatable() {
    return repeatable;
  }

  /** Where the bytes since {@link #begin} have ended. */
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

  /** How long the body is that is still to come. */
  long bodyBytes() {
    HttpRequest only = head;
    return only == null ? 0 : HttpUtil.getContentLength(only, 0L);
  }
}
