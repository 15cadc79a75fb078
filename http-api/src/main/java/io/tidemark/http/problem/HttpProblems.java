package io.tidemark.http.problem;

import io.tidemark.core.value.FieldFault;
import io.tidemark.http.api.ProblemDetails;
import io.tidemark.http.json.ApiJson;
import io.tidemark.http.json.ApiNames;
import io.tidemark.node.service.request.Problem;
import io.tidemark.node.service.request.Problem.Effect;
import io.tidemark.node.service.request.ProblemException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the problems that the HTTP layer raises itself, and the response body of any problem. */
public final class HttpProblems {

  /** The media type of error responses. */
  public static final String MEDIA_TYPE = "application/problem+json";

  private static final Set<Problem.Code> OWN_CODES =
      EnumSet.range(Problem.Code.REQUEST_MALFORMED, Problem.Code.INTERNAL_ERROR);

  private HttpProblems() {}

  /** Returns whether a code comes from the HTTP layer rather than from the node. */
  public static boolean isOwn(Problem.Code code) {
    return OWN_CODES.contains(code);
  }

  /** Returns the code for a status that Micronaut chose. */
  public static Problem.Code codeOf(int status) {
    return OWN_CODES.stream()
        .filter(code -> code.status() == status)
        .findFirst()
        .orElse(status >= 500 ? Problem.Code.INTERNAL_ERROR : Problem.Code.REQUEST_MALFORMED);
  }

  /** Returns the error for invalid fields or parameters. */
  public static ProblemException invalid(List<FieldFault> faults) {
    return ProblemException.refused(Problem.Code.REQUEST_INVALID, describe(faults), faults);
  }

  /** Returns an internal error. Its effect is unknown, unless the request is a read. */
  public static Problem internalError(String requestId, boolean reads) {
    return new Problem(
        Problem.Code.INTERNAL_ERROR,
        "internal error; see this node's log for request " + requestId,
        reads ? Effect.REFUSED : Effect.UNKNOWN,
        reads,
        0,
        List.of());
  }

  /** Returns the error for a method that the path does not support. */
  public static Problem methodNotAllowed(String method, String path, String allowed) {
    return Problem.refused(
        Problem.Code.METHOD_NOT_ALLOWED,
        "%s is not allowed for %s; use %s".formatted(method, path, allowed));
  }

  /** Returns the error for a body over the size limit. */
  public static Problem bodyTooLarge() {
    return Problem.refused(
        Problem.Code.BODY_TOO_LARGE,
        "the body is larger than %d bytes".formatted(ServerLimits.BODY_BYTES_MAX));
  }

  /** Returns the error for a body that does not match the framing in its headers. */
  public static Problem malformedBody() {
    return Problem.refused(
        Problem.Code.REQUEST_MALFORMED,
        "the body is not valid HTTP/1.1: its transfer coding is broken");
  }

  /** Joins field errors into one human-readable message. */
  public static String describe(List<FieldFault> faults) {
    return faults.stream()
        .map(fault -> fault.field() + " " + fault.detail())
        .collect(Collectors.joining("; "));
  }

  /** Returns the error for one invalid field or parameter. */
  public static ProblemException invalid(String field, String detail) {
    return invalid(List.of(new FieldFault(field, detail)));
  }

  /** Returns the {@code Retry-After} value in seconds, at least 1. */
  public static String retryAfter(Problem problem) {
    return String.valueOf(Math.max(1, problem.retryAfterSeconds()));
  }

  /**
   * Returns the response body (RFC 9457).
   *
   * @param repeatable whether it is harmless if the request takes effect twice
   */
  public static byte[] json(Problem problem, String requestId, boolean repeatable) {
    Problem.Code code = problem.code();
    List<FieldFault> faults = problem.faults();
    return ApiJson.write(
        new ProblemDetails(
            "urn:tidemark:problem:" + code.word(), // An identifier, not a link.
            code.title(),
            code.status(),
            problem.detail(),
            code.word(),
            requestId,
            ApiNames.of(problem.effect()),
            problem.retryable() || (repeatable && problem.effect() == Effect.UNKNOWN),
            faults.isEmpty()
                ? null
                : faults.stream()
                    .map(fault ->
                        new ProblemDetails.FieldError(
                            fault.field(),
                            fault.detail(),
                            fault.code() == null ? null : ApiNames.of(fault.code())))
                    .toList()));
  }
}
