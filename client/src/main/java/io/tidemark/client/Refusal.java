package io.tidemark.client;

import java.net.http.HttpResponse;
import java.util.Map;

/** What an answer that grants nothing says, and what to do about it. */
record Refusal(TidemarkException problem, Advice advice) {

  /** From a node that isn't upgraded yet. The node that returned the attempt does accept it. */
  private static final String ATTEMPT_UNSUPPORTED = "attempt is not a field of this request";

  /** All calls of the client may be made again; the question is what comes of it. */
  enum Advice {
    /** It is this node that can't. */
    ASK_ANOTHER,
    /** Every node says the same for now. */
    ASK_LATER,
    GIVE_UP
  }

  static Refusal of(HttpResponse<byte[]> answer) {
    int status = answer.statusCode();
    JsonObject told = told(answer.body());
    String code = "http_" + status;
    String detail = "an answer that no node gives";
    String outcome = "";
    boolean hasCode = false;
    boolean retryable = false;
    boolean lacksAttempt = false;
    try {
      outcome = told.text("outcome");
      hasCode = !told.text("code").isEmpty();
      if (hasCode) {
        code = told.text("code");
        detail = told.text("detail");
      }
      retryable = told.flag("retryable");
      lacksAttempt = status == 422 && detail.equals(ATTEMPT_UNSUPPORTED);
    } catch (MalformedAnswerException e) {
      // Not by a node, but by something between.
    }
    // A proxy can fail after it has passed the request on, and can't know what became of it.
    boolean proxyFailed =
        status >= 500 && outcome.isEmpty() && (!hasCode || status == 502 || status == 504);
    TidemarkException problem =
        new TidemarkException(
            code,
            status,
            detail,
            retryAfterSeconds(answer),
            proxyFailed || outcome.equals("unknown"));
    if (proxyFailed || lacksAttempt) {
      return new Refusal(problem, Advice.ASK_ANOTHER);
    }
    return switch (status) {
      case 500, 502, 503, 504 -> new Refusal(problem, Advice.ASK_ANOTHER);
      default -> new Refusal(problem, retryable ? Advice.ASK_LATER : Advice.GIVE_UP);
    };
  }

  private static JsonObject told(byte[] body) {
    try {
      return JsonObject.of(body);
    } catch (MalformedAnswerException e) {
      return new JsonObject(Map.of());
    }
  }

  /** 0 if it is not told; a date counts as not told. */
  private static long retryAfterSeconds(HttpResponse<?> answer) {
    return answer
        .headers()
        .firstValue("Retry-After")
        .filter(value -> value.matches("[0-9]{1,9}"))
        .map(Long::parseLong)
        .orElse(0L);
  }
}
