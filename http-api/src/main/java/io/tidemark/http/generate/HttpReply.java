package io.tidemark.http.generate;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpHeadersFactory;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.ReadOnlyHttpHeaders;
import io.netty.util.AsciiString;
import io.tidemark.http.edge.ContentCodings;
import io.tidemark.http.edge.Credentials;
import io.tidemark.http.edge.ResponseFactory;
import io.tidemark.http.edge.ServerErrorLog;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A response that has not been sent yet.
 *
 * @param extra additional headers
 * @param notServing whether it is a refusal because the node is starting, drained or stopping
 */
record HttpReply(
    HttpResponseStatus status,
    AsciiString contentType,
    ByteBuf body,
    Map<AsciiString, CharSequence> extra,
    boolean notServing) {

  HttpReply(
      HttpResponseStatus status,
      AsciiString contentType,
      ByteBuf body,
      Map<AsciiString, CharSequence> extra) {
    this(status, contentType, body, extra, false);
  }

  static final AsciiString JSON = AsciiString.cached(ResponseFactory.JSON);
  static final AsciiString PLAIN = AsciiString.cached(ResponseFactory.PLAIN);

  /** For IDs that are not ASCII: without a charset, many clients assume ISO 8859-1. */
  static final AsciiString PLAIN_UTF8 =
      AsciiString.cached(ResponseFactory.PLAIN + "; charset=utf-8");

  private static final AsciiString PROBLEM = AsciiString.cached(HttpProblems.MEDIA_TYPE);
  static final AsciiString REQUEST_ID = AsciiString.cached(ResponseFactory.REQUEST_ID);
  static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
  static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");
  static final AsciiString DATE = AsciiString.cached("Date");
  static final AsciiString CACHE_CONTROL = AsciiString.cached("Cache-Control");
  static final AsciiString NO_STORE = AsciiString.cached("no-store");
  static final AsciiString TYPE_OPTIONS = AsciiString.cached("X-Content-Type-Options");
  static final AsciiString NO_SNIFF = AsciiString.cached("nosniff");

  /**
   * Skips the validation of header names, which are our own constants. Values are still validated.
   */
  private static final HttpHeadersFactory TRUSTED_NAMES =
      DefaultHttpHeadersFactory.headersFactory().withNameValidation(false);

  /** Content lengths below this are formatted in advance. */
  private static final int CACHED_LENGTH_END = 512;

  private static final AsciiString[] CACHED_LENGTHS = cachedLengths();

  /** Returns a successful response with IDs. */
  static HttpReply ids(AsciiString contentType, ByteBuf body) {
    boolean needsCharset =
        contentType.equals(PLAIN) && !ByteBufUtil.isText(body, StandardCharsets.US_ASCII);
    return new HttpReply(
        HttpResponseStatus.OK, needsCharset ? PLAIN_UTF8 : contentType, body, Map.of());
  }

  /** Returns whether the response contains IDs. */
  boolean hasIds() {
    return status.equals(HttpResponseStatus.OK);
  }

  /** Returns a preflight response. Its CORS headers come from the {@link RequestEnvelope}. */
  static HttpReply preflight() {
    return new HttpReply(HttpResponseStatus.NO_CONTENT, PLAIN, Unpooled.EMPTY_BUFFER, Map.of());
  }

  /** Logs an error and returns its response. */
  static HttpReply problem(RequestEnvelope envelope, Problem error) {
    ServerErrorLog.write(
        error, envelope.method(), envelope.path(), envelope.id(), envelope.traceparent());
    int status = error.code().status();
    AsciiString extraName = null;
    CharSequence extraValue = "";
    if (status == HttpResponseStatus.UNAUTHORIZED.code()) {
      extraName = HttpHeaderNames.WWW_AUTHENTICATE;
      extraValue = Credentials.BEARER;
    } else if (status == HttpResponseStatus.SERVICE_UNAVAILABLE.code()
        || status == HttpResponseStatus.TOO_MANY_REQUESTS.code()) {
      extraName = HttpHeaderNames.RETRY_AFTER;
      extraValue = HttpProblems.retryAfter(error);
    } else if (status == HttpResponseStatus.METHOD_NOT_ALLOWED.code()) {
      extraName = HttpHeaderNames.ALLOW;
      extraValue = "POST";
    } else if (status == HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE.code()) {
      extraName = HttpHeaderNames.ACCEPT_ENCODING;
      extraValue = ContentCodings.NONE;
    }
    // Skipped IDs are harmless, so a request with an unknown outcome can be retried.
    ByteBuf body = Unpooled.wrappedBuffer(HttpProblems.json(error, envelope.id(), true));
    return new HttpReply(
        HttpResponseStatus.valueOf(status),
        PROBLEM,
        body,
        extraName == null ? Map.of() : Map.of(extraName, extraValue),
        error.isNotServing());
  }

  /** Returns a copy with the given additional headers. */
  HttpReply with(Map<AsciiString, CharSequence> headers) {
    return new HttpReply(status, contentType, body, headers, notServing);
  }

  /**
   * Builds the Netty message.
   *
   * @param last whether the connection closes after it
   */
  FullHttpResponse message(RequestEnvelope envelope, AsciiString date, boolean last) {
    boolean usual = extra.isEmpty() && !last && envelope.crossOrigin().isEmpty();
    HttpHeaders headers =
        usual
            ? new ReadOnlyHttpHeaders(
                false,
                REQUEST_ID,
                envelope.id(),
                CONTENT_TYPE,
                contentType,
                CONTENT_LENGTH,
                length(body.readableBytes()),
                TYPE_OPTIONS,
                NO_SNIFF,
                CACHE_CONTROL,
                NO_STORE,
                DATE,
                date)
            : rareHeaders(envelope, date, last);
    HttpVersion version = envelope.head().protocolVersion();
    ByteBuf sent = usual || !envelope.wantsHeadOnly() ? body : dropped(body);
    return new DefaultFullHttpResponse(version, status, sent, headers, EmptyHttpHeaders.INSTANCE);
  }

  /**
   * Drops the body of a HEAD response. The HTTP/1.1 codec does this itself, but the HTTP/2 codec
   * does not.
   */
  private static ByteBuf dropped(ByteBuf body) {
    body.release();
    return Unpooled.EMPTY_BUFFER;
  }

  private HttpHeaders rareHeaders(RequestEnvelope envelope, AsciiString date, boolean last) {
    HttpHeaders headers = TRUSTED_NAMES.newHeaders();
    headers.set(REQUEST_ID, envelope.id());
    if (!status.equals(HttpResponseStatus.NO_CONTENT)) {
      headers.set(CONTENT_TYPE, contentType);
      headers.set(CONTENT_LENGTH, length(body.readableBytes()));
    }
    headers.set(TYPE_OPTIONS, NO_SNIFF);
    headers.set(CACHE_CONTROL, NO_STORE);
    headers.set(DATE, date);
    extra.forEach(headers::set);
    envelope.crossOrigin().forEach(headers::set);
    if (last) {
      headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    }
    return headers;
  }

  /** Formats a content length. */
  static CharSequence length(int bytes) {
    return bytes < CACHED_LENGTH_END ? CACHED_LENGTHS[bytes] : Integer.toString(bytes);
  }

  private static AsciiString[] cachedLengths() {
    AsciiString[] lengths = new AsciiString[CACHED_LENGTH_END];
    for (int i = 0; i < lengths.length; i++) {
      lengths[i] = AsciiString.cached(Integer.toString(i));
    }
    return lengths;
  }
}
