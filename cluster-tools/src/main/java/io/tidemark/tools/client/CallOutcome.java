package io.tidemark.tools.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether a call may have taken effect while it goes from endpoint to endpoint. Once that is
 * so, only a success settles it: a refused retry says nothing about the request before it.
 */
public final class CallOutcome {

  /** Requests with a body that change nothing, or only burn IDs. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "/v1/(generate|ids/decode|access/check|cluster/commit|namespaces/[^/]+/preview)(\\?.*)?");

  private final boolean matters;
  private @Nullable String doubt;

  /** Tracks a call that was not sent yet. */
  public CallOutcome(ApiCall call) {
    matters = !call.method().equals("GET") && !HARMLESS.matcher(call.path()).matches();
  }

  /** Whether a proxy reports a failure, which may have come after it passed the request on. */
  static boolean isProxyFailure(ApiResult.Answered response) {
    int status = response.status();
    if (status < 500) {
      return false;
    }
    JsonNode problem = Failure.json(response);
    return !problem.has("outcome") && (status == 502 || status == 504 || !problem.has("code"));
  }

  /** Records a request that was sent and got no response. */
  void lost(String reason) {
    if (matters && doubt == null) {
      doubt = reason;
    }
  }

  /** Records a response. */
  void received(ApiResult.Answered response) {
    if (isProxyFailure(response) || (!response.succeeded() && saysUnknown(response))) {
      lost("%s responded with status %d".formatted(response.endpoint(), response.status()));
    }
  }

  /** The result to report for a call that ends with this response. */
  public ApiResult.Answered endedBy(ApiResult.Answered response) {
    received(response);
    if (doubt == null || response.succeeded() || saysUnknown(response)) {
      return response;
    }
    // It stays a response, because commands that poll decide by its status and code.
    ObjectNode problem =
        Failure.json(response) instanceof ObjectNode object
            ? object
            : JsonNodeFactory.instance.objectNode();
    String warning =
        "it is not known whether this took effect (%s); check before you act on it"
            .formatted(doubt);
    String detail = problem.path("detail").asText("");
    problem.put("outcome", "unknown");
    problem.put("detail", detail.isEmpty() ? warning : warning + ". Last response: " + detail);
    return new ApiResult.Answered(response.endpoint(), response.status(), problem.toString());
  }

  /** The result to report for a call to which no endpoint responded. */
  ApiResult endedBy(ApiResult.Unreachable unreachable) {
    return doubt == null ? unreachable : new ApiResult.Unknown(unreachable.why());
  }

  private static boolean saysUnknown(ApiResult.Answered response) {
    return Failure.json(response).path("outcome").asText("").equals("unknown");
  }
}
