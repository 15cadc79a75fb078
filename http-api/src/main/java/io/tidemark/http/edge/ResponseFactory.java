package io.tidemark.http.edge;

import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.micronaut.http.server.types.files.StreamedFile;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.tidemark.clock.Ticker;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.node.service.request.Problem;
import jakarta.inject.Singleton;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Builds responses. Every routed response passes through here, including Micronaut's own errors.
 */
@Singleton
public final class ResponseFactory {

  public static final String JSON = "application/json";
  public static final String PLAIN = "text/plain";

  /** The header that carries the request id. */
  public static final String REQUEST_ID = "X-Request-Id";

  private final Ticker ticker;
  private final CorsPolicy crossOrigin;

  ResponseFactory(Ticker ticker, CorsPolicy crossOrigin) {
    this.ticker = ticker;
    this.crossOrigin = crossOrigin;
  }

  /** Serializes the record that is the body of a response. */
  public MutableHttpResponse<byte[]> json(Exchange exchange, MutableHttpResponse<?> response) {
    return finished(exchange, response, JSON, ApiJson.write(response.getBody().orElseThrow()));
  }

  /** Returns text with status 200. */
  public MutableHttpResponse<byte[]> text(Exchange exchange, String contentType, String text) {
    return bytes(exchange, HttpStatus.OK, contentType, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a response with the given body. */
  public MutableHttpResponse<byte[]> bytes(
      Exchange exchange, HttpStatus status, String contentType, byte[] body) {
    return finished(exchange, HttpResponse.status(status), contentType, body);
  }

  /**
   * Returns a response that streams a file.
   *
   * @param content closed once it is sent or the client disconnects. If reading it fails, the
   *     connection is closed
   */
  public MutableHttpResponse<StreamedFile> file(
      Exchange exchange, String name, long sizeBytes, InputStream content) {
    InputStream body = content;
    if (exchange.request() instanceof NettyHttpRequest<?> request) {
      Channel channel = request.getChannelHandlerContext().channel();
      body = closingOnFailure(content, channel, false);
      // Micronaut closes the stream after sending it, but leaks it if the client disconnects first.
      channel.closeFuture().addListener(closed -> content.close());
    }
    StreamedFile file =
        new StreamedFile(body, MediaType.APPLICATION_OCTET_STREAM_TYPE, 0, sizeBytes);
    MutableHttpResponse<StreamedFile> response = HttpResponse.ok(file.attach(name));
    addCommonHeaders(exchange, response);
    return response;
  }

  /**
   * Returns a response of unknown length.
   *
   * @param content holds no resources. If reading it fails, the connection is reset, so that no
   *     client takes the part that it received for the whole
   */
  public MutableHttpResponse<StreamedFile> stream(
      Exchange exchange, String contentType, InputStream content) {
    InputStream body =
        exchange.request() instanceof NettyHttpRequest<?> request
            ? closingOnFailure(content, request.getChannelHandlerContext().channel(), true)
            : content;
    MutableHttpResponse<StreamedFile> response =
        HttpResponse.ok(new StreamedFile(body, MediaType.of(contentType), 0));
    response.header(HttpHeaders.CONTENT_TYPE, contentType);
    addCommonHeaders(exchange, response);
    return response;
  }

  /**
   * Micronaut would leave the connection open, and the client waiting for the rest.
   *
   * @param reset whether the client can't tell from a length that the body is incomplete
   */
  private static InputStream closingOnFailure(InputStream content, Channel channel, boolean reset) {
    return new FilterInputStream(content) {
      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
          return in.read(buffer, offset, length);
        } catch (IOException | RuntimeException e) {
          if (reset) {
            // In HTTP/1.0, which some proxies use, an orderly close would mark the end of the body.
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
          }
          // Bypasses GenerateHandler, which would wait for the end of this response.
          ChannelHandlerContext first = channel.pipeline().firstContext();
          if (first != null) {
            var _ = first.close();
          }
          throw e;
        }
      }
    };
  }

  /** Returns an error response. */
  MutableHttpResponse<byte[]> problem(Exchange exchange, Problem refusal) {
    return problem(
        exchange, refusal, HttpResponse.status(HttpStatus.valueOf(refusal.code().status())));
  }

  /**
   * Turns a response that may already have headers into an error response.
   *
   * @param response its status is replaced by the error's
   */
  MutableHttpResponse<byte[]> problem(
      Exchange exchange, Problem refusal, MutableHttpResponse<?> response) {
    HttpRequest<?> request = exchange.request();
    ServerErrorLog.write(
        refusal, request.getMethodName(), request.getPath(), exchange.id(), exchange.traceparent());
    response.status(HttpStatus.valueOf(refusal.code().status()));
    problemHeaders(refusal, response::header);
    byte[] body = HttpProblems.json(refusal, exchange.id(), false);
    return finished(exchange, response, HttpProblems.MEDIA_TYPE, body);
  }

  /**
   * Returns the offered media type that the client prefers, or fails with 406.
   *
   * @param offers in the server's order of preference
   */
  public String negotiate(Exchange exchange, List<String> offers) {
    return ContentNegotiation.negotiate(
        exchange.request().getHeaders().getAll(HttpHeaders.ACCEPT), offers);
  }

  private MutableHttpResponse<byte[]> finished(
      Exchange exchange, MutableHttpResponse<?> response, String contentType, byte[] body) {
    response.header(HttpHeaders.CONTENT_TYPE, contentType);
    // Micronaut sets this only when it sends a body, and without it closes the connection after a
    // HEAD.
    response.header(HttpHeaders.CONTENT_LENGTH, String.valueOf(body.length));
    addCommonHeaders(exchange, response);
    return response.body(body);
  }

  /** Sets the headers that every response has. */
  public static void commonHeaders(String requestId, BiConsumer<String, String> header) {
    header.accept(REQUEST_ID, requestId);
    header.accept("X-Content-Type-Options", "nosniff");
    header.accept(HttpHeaders.CACHE_CONTROL, "no-store");
  }

  /** Sets the headers that the status of an error calls for. */
  public static void problemHeaders(Problem error, BiConsumer<String, String> header) {
    int status = error.code().status();
    if (status == HttpStatus.SERVICE_UNAVAILABLE.getCode()
        || status == HttpStatus.TOO_MANY_REQUESTS.getCode()) {
      header.accept(HttpHeaders.RETRY_AFTER, HttpProblems.retryAfter(error));
    } else if (status == HttpStatus.UNAUTHORIZED.getCode()) {
      header.accept(HttpHeaders.WWW_AUTHENTICATE, Credentials.BEARER);
    } else if (status == HttpStatus.UNSUPPORTED_MEDIA_TYPE.getCode()) {
      header.accept(HttpHeaders.ACCEPT_ENCODING, ContentCodings.NONE);
    }
  }

  private void addCommonHeaders(Exchange exchange, MutableHttpResponse<?> response) {
    commonHeaders(exchange.id(), response::header);
    if (!crossOrigin.isOff()) {
      crossOrigin
          .headers(exchange.request().getHeaders().get(HttpHeaders.ORIGIN))
          .forEach(response::header);
    }
  }

  /**
   * Completes a response; call exactly once per request. Changes it to 304 if the client's cached
   * copy is current (RFC 9110 section 13.1.2), and logs the request.
   */
  <R extends HttpResponse<?>> R complete(Exchange exchange, R response) {
    HttpRequest<?> request = exchange.request();
    if (response instanceof MutableHttpResponse<?> mutable
        && mutable.code() == HttpStatus.OK.getCode()
        && Preconditions.isNotModified(request, mutable.getHeaders().get(HttpHeaders.ETAG))) {
      mutable.status(HttpStatus.NOT_MODIFIED).body(null);
      mutable.getHeaders().remove(HttpHeaders.CONTENT_TYPE);
      mutable.getHeaders().remove(HttpHeaders.CONTENT_LENGTH);
    }
    long nanos = ticker.nanos() - exchange.startNanos();
    String principal =
        request
            .getAttribute(RequestRunner.ATTRIBUTE, Exchange.class)
            .orElse(exchange)
            .context()
            .principal();
    AccessLog.record(
        RecentRequests.Request.now(
            exchange.id(),
            principal,
            request.getMethodName(),
            request.getPath(),
            response.code(),
            nanos),
        request::getUri,
        exchange::traceparent);
    return response;
  }
}
