package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.AsciiString;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.edge.TraceContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a request, with wildcards for the values of correlation headers, which only identify
 * the request in logs and traces and differ every time.
 *
 * <ol>
 *   <li>A wildcard covers the whole value of a header that the codec found exactly once.
 *   <li>A wildcard matches only a valid request id. That contains no whitespace or line breaks, so
 *       the codec would find the same headers and the same body.
 * </ol>
 */
final class RequestPattern {
  private static final List<AsciiString> CORRELATION_HEADERS =
      Stream.of(
              ResponseFactory.REQUEST_ID,
              TraceContext.HEADER,
              "X-Correlation-Id",
              "b3",
              "X-B3-TraceId",
              "X-B3-SpanId",
              "X-B3-ParentSpanId")
          .map(AsciiString::cached)
          .toList();

  private final ByteBuf known;
  private final List<Wildcard> wildcards;

  /** The position of a wildcard in the cached bytes. */
  private record Wildcard(int begin, int end, boolean isRequestId) {}

  /**
   * A matching request.
   *
   * @param requestId the client's id; null if the request has none
   */
  record Match(int lengthBytes, @Nullable String requestId) {}

  private RequestPattern(byte[] known, List<Wildcard> wildcards) {
    this.known = Unpooled.wrappedBuffer(known);
    this.wildcards = wildcards;
  }

  /**
   * Builds the pattern of one complete request.
   *
   * @param head what the codec decoded from the bytes
   * @return null if the request id header has an unusual form
   */
  static @Nullable RequestPattern of(byte[] request, HttpRequest head) {
    AsciiString text =
        new AsciiString(request, 0, request.length - HttpUtil.getContentLength(head, 0), false);
    List<Wildcard> wildcards = new ArrayList<>();
    for (AsciiString name : CORRELATION_HEADERS) {
      List<String> values = head.headers().getAll(name);
      Wildcard wildcard = values.size() == 1 ? wildcard(text, name, values.getFirst()) : null;
      if (wildcard != null) {
        wildcards.add(wildcard);
      } else if (!values.isEmpty() && name.equals(HttpReply.REQUEST_ID)) {
        return null;
      }
    }
    wildcards.sort(Comparator.comparingInt(Wildcard::begin));
    return new RequestPattern(request, wildcards);
  }

  private static @Nullable Wildcard wildcard(AsciiString head, AsciiString name, String value) {
    String before = "\r\n" + name + ": ";
    int line = AsciiString.indexOfIgnoreCaseAscii(head, before + value + "\r\n", 0);
    if (line < 0 || !RequestIds.isSafe(value)) {
      return null;
    }
    int begin = line + before.length();
    return new Wildcard(begin, begin + value.length(), name.equals(HttpReply.REQUEST_ID));
  }

  /** Matches the start of the readable bytes. Returns null if they differ or are incomplete. */
  @Nullable Match match(ByteBuf bytes) {
    int at = bytes.readerIndex();
    int knownAt = 0;
    String requestId = null;
    for (Wildcard wildcard : wildcards) {
      if (!isKnown(bytes, at, knownAt, wildcard.begin())) {
        return null;
      }
      at += wildcard.begin() - knownAt;
      int length = valueLength(bytes, at);
      if (length <= 0) {
        return null;
      }
      if (wildcard.isRequestId()) {
        requestId = bytes.toString(at, length, StandardCharsets.US_ASCII);
      }
      at += length;
      knownAt = wildcard.end();
    }
    return isKnown(bytes, at, knownAt, known.capacity())
        ? new Match(at + known.capacity() - knownAt - bytes.readerIndex(), requestId)
        : null;
  }

  private boolean isKnown(ByteBuf bytes, int at, int knownBegin, int knownEnd) {
    return ByteBufUtil.equals(known, knownBegin, bytes, at, knownEnd - knownBegin);
  }

  /** Returns the length of a header value; negative if it is too long or incomplete. */
  private static int valueLength(ByteBuf bytes, int at) {
    int reach = Math.min(RequestIds.LENGTH_MAX + 1, bytes.writerIndex() - at);
    return bytes.forEachByte(at, reach, RequestIds::isSafeCharacter) - at;
  }
}
