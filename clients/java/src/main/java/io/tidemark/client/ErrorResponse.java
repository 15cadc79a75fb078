package io.tidemark.client;

import java.util.Map;

/** An error response, and whether and where to retry the request. */
record ErrorResponse(TidemarkException problem, RetryAdvice advice) {

  /** Sent by a node that isn't upgraded yet. The node that returned the attempt does accept it. */
  private static final String ATTEMPT_UNSUPPORTED = "attempt is not a field of this request";

  /** Every request of the client is safe to retry; this says whether a retry can help. */
  enum RetryAdvice {
    /** Only this node can't serve the request. */
    ASK_ANOTHER,
    /** Every node would return the same error for now. */
    ASK_LATER,
    GIVE_UP
  }

  static ErrorResponse of(ClientResponse response) {
    int status = response.status();
    JsonObject json = json(response);
    String code = "http_" + status;
    String detail = "the response is not from a Tidemark node";
    String outcome = "";
    boolean retryable = false;
    boolean lacksAttempt = false;
    try {
      outcome = json.text("outcome");
      if (!json.text("code").isEmpty()) {
        code = json.text("code");
        detail = json.text("detail");
      }
      retryable = json.flag("retryable");
      lacksAttempt = status == 422 && detail.equals(ATTEMPT_UNSUPPORTED);
    } catch (MalformedResponseException e) {
      // The response came from a proxy, not from a node.
    }
    // Every problem of a node has an outcome. A proxy can fail after forwarding the request.
    boolean proxyFailed = status >= 500 && outcome.isEmpty();
    TidemarkException problem =
        new TidemarkException(
            code,
            status,
            detail,
            retryAfterSeconds(response),
            proxyFailed || outcome.equals("unknown"));
    if (proxyFailed || lacksAttempt) {
      return new ErrorResponse(problem, RetryAdvice.ASK_ANOTHER);
    }
    if (status == 429 && outcome.isEmpty()) {
      // A proxy limits the rate before it forwards anything.
      return new ErrorResponse(problem, RetryAdvice.ASK_LATER);
    }
    return switch (status) {
      case 500, 502, 503, 504 -> new ErrorResponse(problem, RetryAdvice.ASK_ANOTHER);
      default ->
          new ErrorResponse(problem, retryable ? RetryAdvice.ASK_LATER : RetryAdvice.GIVE_UP);
    };
  }

  private static JsonObject json(ClientResponse response) {
    try {
      return response.json();
    } catch (MalformedResponseException e) {
      return new JsonObject(Map.of());
    }
  }

  /** Returns the Retry-After header in seconds; 0 if it is absent or a date. */
  private static long retryAfterSeconds(ClientResponse response) {
    return response.retryAfter().matches("[0-9]{1,9}") ? Long.parseLong(response.retryAfter()) : 0;
  }
}
