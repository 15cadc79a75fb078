package io.tidemark.http.problem;

import io.tidemark.core.value.FieldFault;
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Effect;
import io.tidemark.node.service.request.Result;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An error as it is reported to an HTTP client.
 *
 * @param effect whether the request may have taken effect
 * @param retryable whether the same request can safely be retried and may then succeed
 * @param retryAfterSeconds 0 if unknown
 */
public record ApiError(
    ProblemType type,
    String detail,
    Effect effect,
    boolean retryable,
    int retryAfterSeconds,
    List<FieldFault> faults) {

  /** The media type of error responses. */
  public static final String MEDIA_TYPE = "application/problem+json";

  public ApiError {
    faults = List.copyOf(faults);
  }

  /** Converts an error from the node's services. */
  public static ApiError of(Problem problem) {
    return new ApiError(
        ProblemType.of(problem.code()),
        problem.detail(),
        problem.effect(),
        problem.retryable(),
        problem.retryAfterSeconds(),
        problem.faults());
  }

  /** Returns an error of the HTTP layer. The request had no effect, and a retry would fail too. */
  public static ApiError of(HttpProblem problem, String detail) {
    return new ApiError(problem.type(), detail, Effect.REFUSED, false, 0, List.of());
  }

  /** Returns the error for invalid fields or parameters. */
  public static ApiError invalid(List<FieldFault> faults) {
    return new ApiError(
        HttpProblem.REQUEST_INVALID.type(), describe(faults), Effect.REFUSED, false, 0, faults);
  }

  /** Returns an internal error. Its effect is unknown, unless the request is a read. */
  public static ApiError internalError(String requestId, boolean reads) {
    return new ApiError(
        HttpProblem.INTERNAL_ERROR.type(),
        "internal error; see this node's log for request " + requestId,
        reads ? Effect.REFUSED : Effect.UNKNOWN,
        reads,
        0,
        List.of());
  }

  /** Returns the error for a method that the path does not support. */
  public static ApiError methodNotAllowed(String method, String path, String allowed) {
    return of(
        HttpProblem.METHOD_NOT_ALLOWED,
        "%s is not allowed for %s; use %s".formatted(method, path, allowed));
  }

  /** Returns the error for a body over the size limit. */
  public static ApiError bodyTooLarge() {
    return of(
        HttpProblem.BODY_TOO_LARGE,
        "the body is larger than %d bytes".formatted(ServerLimits.BODY_BYTES_MAX));
  }

  /** Returns the error for a body that does not match the framing in its headers. */
  public static ApiError malformedBody() {
    return of(
        HttpProblem.REQUEST_MALFORMED,
        "the body is not valid HTTP/1.1: its transfer coding is broken");
  }

  /** Joins field errors into one human-readable message. */
  public static String describe(List<FieldFault> faults) {
    return faults.stream()
        .map(fault -> fault.field() + " " + fault.detail())
        .collect(Collectors.joining("; "));
  }

  /** Returns the error for one invalid field or parameter. */
  public static ApiError invalid(String field, String detail) {
    return invalid(List.of(new FieldFault(field, detail)));
  }

  /** Returns the {@code Retry-After} value in seconds, at least 1. */
  public String retryAfter() {
    return String.valueOf(Math.max(1, retryAfterSeconds));
  }

  /**
   * Returns the response body (RFC 9457).
   *
   * @param repeatable whether it is harmless if the request takes effect twice
   */
  public byte[] json(String requestId, boolean repeatable) {
    return ApiJson.write(
        new ProblemDetails(
            type.uri(),
            type.title(),
            type.status(),
            detail,
            type.code(),
            requestId,
            ApiNames.of(effect),
            retryable || (repeatable && effect == Effect.UNKNOWN),
            faults.isEmpty()
                ? null
                : faults.stream()
                    .map(fault -> new ProblemDetails.FieldError(fault.field(), fault.detail()))
                    .toList()));
  }

  /** Returns the value of a successful result, or fails the request with its error. */
  public static <T> T valueOrThrow(Result<T> result) throws ApiErrorException {
    return switch (result) {
      case Result.Success<T>(T value) -> value;
      case Result.Failure<T>(Problem problem) -> throw of(problem).asException();
    };
  }

  /** Returns an exception that fails the request with this error. */
  public ApiErrorException asException() {
    return new ApiErrorException(this);
  }
}
