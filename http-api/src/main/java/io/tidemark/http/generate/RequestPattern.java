package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.util.AsciiString;
import io.tidemark.http.edge.Answers;
import io.tidemark.http.edge.RequestIds;
import io.tidemark.http.edge.TraceContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a request, with blanks for its labels: the values of headers that only name the call
 * for logs and traces, and differ each time.
 *
 * <ol>
 *   <li>A blank is the whole value of a header that the codec has found exactly once.
 *   <li>Only what can be a request id fits into a blank. That has no white space and no end of a
 *       line, so the codec would find the same headers and the same body.
 * </ol>
 */
final class RequestPattern {
  private static final List<AsciiString> LABELS =
      Stream.of(
              Answers.REQUEST_ID,
              TraceContext.HEADER,
              "X-Correlation-Id",
              "b3",
              "X-B3-TraceId",
              "X-B3-SpanId",
              "X-B3-ParentSpanId")
          .map(AsciiString::cached)
          .toList();

  private final ByteBuf known;
  private final List<Blank> blanks;

  /** Where a label stands in the known bytes. */
  private record Blank(int begin, int end, boolean isRequestId) {}

  /**
   * A request that fits.
   *
   * @param requestId the caller's; null if the request has none
   */
  record Match(int lengthBytes, @Nullable String requestId) {}

  private RequestPattern(byte[] known, List<Blank> blanks) {
    this.known = Unpooled.wrappedBuffer(known);
    this.blanks = blanks;
  }

  /**
   * The pattern of one whole request.
   *
   * @param head what the codec has made of the bytes
   * @return null if it has a request id that is written in an unusual way
   */
  static @Nullable RequestPattern of(byte[] request, HttpRequest head) {
    AsciiString text =
        new AsciiString(request, 0, request.length - HttpUtil.getContentLength(head, 0), false);
    List<Blank> blanks = new ArrayList<>();
    for (AsciiString name : LABELS) {
      List<String> values = head.headers().getAll(name);
      Blank blank = values.size() == 1 ? blank(text, name, values.getFirst()) : null;
      if (blank != null) {
        blanks.add(blank);
      } else if (!values.isEmpty() && name.equals(HttpReply.REQUEST_ID)) {
        return null;
      }
    }
    blanks.sort(Comparator.comparingInt(Blank::begin));
    return new RequestPattern(request, blanks);
  }

  private static @Nullable Blank blank(AsciiString head, AsciiString name, String value) {
    String before = "\r\n" + name + ": ";
    int line = AsciiString.indexOfIgnoreCaseAscii(head, before + value + "\r\n", 0);
    if (line < 0 || !RequestIds.isSafe(value)) {
      return null;
    }
    int begin = line + before.length();
    return new Blank(begin, begin + value.length(), name.equals(HttpReply.REQUEST_ID));
  }

  /** The request that the readable bytes begin with; null if it is another, or is not all here. */
  @Nullable Match match(ByteBuf bytes) {
    int at = bytes.readerIndex();
    int knownAt = 0;
    String requestId = null;
    for (Blank blank : blanks) {
      if (!isKnown(bytes, at, knownAt, blank.begin())) {
        return null;
      }
      at += blank.begin() - knownAt;
      int length = labelLength(bytes, at);
      if (length <= 0) {
        return null;
      }
      if (blank.isRequestId()) {
        requestId = bytes.toString(at, length, StandardCharsets.US_ASCII);
      }
      at += length;
      knownAt = blank.end();
    }
    return isKnown(bytes, at, knownAt, known.capacity())
        ? new Match(at + known.capacity() - knownAt - bytes.readerIndex(), requestId)
        : null;
  }

  private boolean isKnown(ByteBuf bytes, int at, int knownBegin, int knownEnd) {
    return ByteBufUtil.equals(known, knownBegin, bytes, at, knownEnd - knownBegin);
  }

  /** Negative if the label is too long, or its end is not here. */
  private static int labelLength(ByteBuf bytes, int at) {
    int reach = Math.min(RequestIds.LENGTH_MAX + 1, bytes.writerIndex() - at);
    return bytes.forEachByte(at, reach, RequestIds::isSafeCharacter) - at;
  }
}
