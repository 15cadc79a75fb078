package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.util.AsciiString;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.node.service.IdText;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Encodes successful responses directly, producing the same bytes as the HTTP/1.1 codec would for
 * an {@link HttpReply}. One instance per connection.
 */
final class ResponseEncoder {

  /** An upper bound on the size of the status line and headers. */
  static final int HEAD_BYTES_MAX = 384;

  private static final byte[] TO_REQUEST_ID =
      bytes("HTTP/1.1 200 OK\r\n" + HttpReply.REQUEST_ID + ": ");
  private static final byte[] TO_JSON_LENGTH = toLength(HttpReply.JSON);
  private static final byte[] TO_PLAIN_LENGTH = toLength(HttpReply.PLAIN);
  private static final byte[] TO_PLAIN_UTF8_LENGTH = toLength(HttpReply.PLAIN_UTF8);
  private static final byte[] TO_DATE =
      bytes(
          "\r\n%s: %s\r\n%s: %s\r\n%s: "
              .formatted(
                  HttpReply.TYPE_OPTIONS,
                  HttpReply.NO_SNIFF,
                  HttpReply.CACHE_CONTROL,
                  HttpReply.NO_STORE,
                  HttpReply.DATE));
  private static final byte[] HEAD_END = bytes("\r\n\r\n");

  private final RequestIds.Series requestIds;
  private final DateHeader dates;

  ResponseEncoder(RequestIds.Series requestIds, DateHeader dates) {
    this.requestIds = requestIds;
    this.dates = dates;
  }

  /**
   * Appends a response to a buffer, which grows as needed.
   *
   * @param requestId the client's id, already validated; null to generate one
   */
  void write(ByteBuf out, ParsedGenerateRequest request, @Nullable String requestId, IdText body) {
    out.ensureWritable(HEAD_BYTES_MAX + body.length());
    out.writeBytes(TO_REQUEST_ID);
    ByteBufUtil.writeAscii(out, requestId == null ? requestIds.next() : requestId);
    byte[] toPlainLength = body.isAscii() ? TO_PLAIN_LENGTH : TO_PLAIN_UTF8_LENGTH;
    out.writeBytes(request.plain() ? toPlainLength : TO_JSON_LENGTH);
    ByteBufUtil.writeAscii(out, HttpReply.length(body.length()));
    out.writeBytes(TO_DATE);
    AsciiString date = dates.now();
    out.writeBytes(date.array(), date.arrayOffset(), date.length());
    out.writeBytes(HEAD_END);
    out.writeBytes(body.array(), 0, body.length());
  }

  private static byte[] toLength(AsciiString contentType) {
    return bytes(
        "\r\n%s: %s\r\n%s: "
            .formatted(HttpReply.CONTENT_TYPE, contentType, HttpReply.CONTENT_LENGTH));
  }

  private static byte[] bytes(String ascii) {
    return ascii.getBytes(StandardCharsets.US_ASCII);
  }
}
