package io.tidemark.http.edge;

import io.micronaut.context.annotation.Replaces;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpMethod;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.server.exceptions.ExceptionHandler;
import io.micronaut.http.server.exceptions.JacksonExceptionHandler;
import io.micronaut.http.server.exceptions.response.Error;
import io.micronaut.http.server.exceptions.response.ErrorContext;
import io.micronaut.http.server.exceptions.response.ErrorResponseProcessor;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.tidemark.http.edge.MalformedBodyHandler.MalformedBodyException;
import io.tidemark.http.problem.HttpProblems;
import io.tidemark.http.problem.ServerLimits;
import io.tidemark.node.service.request.Problem;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts Micronaut's own errors and unexpected exceptions into problem responses. */
@Singleton
@Replaces(JacksonExceptionHandler.class) // It would report our own failure as the caller's.
public final class ErrorHandler
    implements ErrorResponseProcessor<byte[]>, ExceptionHandler<Throwable, MutableHttpResponse<?>> {

  private static final Logger LOG = LoggerFactory.getLogger(ErrorHandler.class);

  private static final int REASON_LENGTH_MAX = 200;

  private final RequestRunner exchanges;
  private final ResponseFactory responses;

  ErrorHandler(RequestRunner exchanges, ResponseFactory responses) {
    this.exchanges = exchanges;
    this.responses = responses;
  }

  @Override
  public MutableHttpResponse<byte[]> processResponse(
      ErrorContext error, MutableHttpResponse<?> response) {
    HttpRequest<?> request = error.getRequest();
    Problem.Code code = codeOf(request, response.code());
    Exchange exchange = exchanges.of(request);
    if (code == Problem.Code.INTERNAL_ERROR) {
      return responses.complete(
          exchange, responses.problem(exchange, internalError(exchange), response));
    }
    String detail =
        switch (code) {
          case PATH_NOT_FOUND -> notFoundDetail(request.getPath());
          case METHOD_NOT_ALLOWED ->
              HttpProblems.methodNotAllowed(
                      request.getMethodName(), request.getPath(), allowed(response))
                  .detail();
          case BODY_TOO_LARGE -> HttpProblems.bodyTooLarge().detail();
          case URI_TOO_LONG ->
              "the request line is longer than %d bytes"
                  .formatted(ServerLimits.REQUEST_LINE_BYTES_MAX);
          case HEADERS_TOO_LARGE ->
              "the headers are longer than %d bytes".formatted(ServerLimits.HEADERS_BYTES_MAX);
          default -> malformedDetail(error);
        };
    return responses.complete(
        exchange, responses.problem(exchange, Problem.refused(code, detail), response));
  }

  @Override
  public MutableHttpResponse<?> handle(
      @SuppressWarnings("rawtypes") HttpRequest request, Throwable cause) {
    Exchange exchange = exchanges.of(request);
    try (var _ = new RequestLogScope(exchange)) {
      if (cause instanceof IOException) {
        LOG.debug("the body of request {} was not received", exchange.id(), cause);
        Problem refusal =
            cause instanceof MalformedBodyException
                ? HttpProblems.malformedBody()
                : Problem.refused(
                    Problem.Code.REQUEST_MALFORMED,
                    "the connection closed before the body was complete");
        return responses
            .complete(exchange, responses.problem(exchange, refusal))
            .header(HttpHeaders.CONNECTION, "close");
      }
      report(exchange.id(), request.getMethodName(), request.getPath(), cause);
    }
    return responses.complete(exchange, responses.problem(exchange, internalError(exchange)));
  }

  /**
   * Builds the 404 detail. Micronaut's routes match +, &amp; and ; only if they are
   * percent-encoded, and a slash only in a ref, an ID or a holder.
   */
  private static String notFoundDetail(String path) {
    String detail = "there is nothing at " + path;
    if (path.matches("(?i).*%2F.*")) {
      return detail + "; a name can't contain a slash";
    }
    return path.matches(".*[+&;].*")
        ? detail + "; write +, & and ; in a name as %2B, %26 and %3B"
        : detail;
  }

  private static Problem internalError(Exchange exchange) {
    HttpMethod method = exchange.request().getMethod();
    return HttpProblems.internalError(
        exchange.id(), method == HttpMethod.GET || method == HttpMethod.HEAD);
  }

  /** Logs an internal error. */
  public static void report(String requestId, String method, String path, Throwable cause) {
    LOG.error(
        "request {} ({} {}) failed with an internal error",
        requestId,
        method,
        LoggedTargets.of(path),
        cause);
  }

  private static Problem.Code codeOf(HttpRequest<?> request, int status) {
    return switch (decodeFailure(request)) {
      case TooLongHttpLineException _ -> Problem.Code.URI_TOO_LONG;
      case TooLongHttpHeaderException _ -> Problem.Code.HEADERS_TOO_LARGE;
      case null, default -> HttpProblems.codeOf(status);
    };
  }

  /** Returns why the request line or headers could not be decoded, or null if they could. */
  private static @Nullable Throwable decodeFailure(HttpRequest<?> request) {
    return request instanceof NettyHttpRequest<?> netty
        ? netty.getNativeRequest().decoderResult().cause()
        : null;
  }

  /**
   * Merges Micronaut's {@code Allow} headers, one per method and unordered, into one sorted list.
   */
  private static String allowed(MutableHttpResponse<?> response) {
    String methods =
        response.getHeaders().getAll(HttpHeaders.ALLOW).stream()
            .flatMap(line -> List.of(line.split(",", -1)).stream())
            .map(String::strip)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    response.getHeaders().set(HttpHeaders.ALLOW, methods);
    return methods;
  }

  private static String malformedDetail(ErrorContext error) {
    Throwable decodeFailure = decodeFailure(error.getRequest());
    String reason =
        decodeFailure != null
            ? String.valueOf(decodeFailure.getMessage())
            : error.getErrors().stream().map(Error::getMessage).collect(Collectors.joining("; "));
    return "the request is not valid HTTP/1.1: "
        + reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX));
  }
}
