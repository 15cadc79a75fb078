package io.tidemark.http.problem;

/** The errors that the HTTP layer raises itself, as opposed to those of the node's services. */
public enum HttpProblem {
  /** The request line, a header or the body violates RFC 9112, RFC 9110 or RFC 8259. */
  REQUEST_MALFORMED(400, "Malformed request"),
  PATH_NOT_FOUND(404, "No such path"),
  METHOD_NOT_ALLOWED(405, "Method not allowed"),
  NOT_ACCEPTABLE(406, "Not acceptable"),
  BODY_TOO_LARGE(413, "Body too large"),
  URI_TOO_LONG(414, "URI too long"),
  /** The body is compressed or has another unsupported encoding. */
  ENCODING_NOT_SUPPORTED(415, "Encoding not supported"),
  /** Well-formed, but a field or a parameter is unknown, repeated, missing, or out of bounds. */
  REQUEST_INVALID(422, "Invalid fields or parameters"),
  HEADERS_TOO_LARGE(431, "Headers too large"),
  /** An internal error, logged by the node under the request id. */
  INTERNAL_ERROR(500, "Internal error");

  private final int status;
  private final String title;

  HttpProblem(int status, String title) {
    this.status = status;
    this.title = title;
  }

  /** Returns the problem type reported to clients. */
  public ProblemType type() {
    return ProblemType.named(name(), status, title);
  }

  /** Returns the problem for a status that Micronaut chose. */
  public static HttpProblem ofStatus(int status) {
    for (HttpProblem problem : values()) {
      if (problem.status == status) {
        return problem;
      }
    }
    return status >= 500 ? INTERNAL_ERROR : REQUEST_MALFORMED;
  }
}
