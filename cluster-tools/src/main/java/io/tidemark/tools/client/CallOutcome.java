package io.tidemark.tools.client;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tracks across failovers whether a request may have taken effect. If it may have, only a success
 * resolves the doubt: a rejected retry says nothing about the earlier attempt.
 */
public final class CallOutcome {

  /** Requests with a body that change nothing, or only burn IDs. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "/v1/(generate|ids/decode|access/check|cluster/commit|namespaces/[^/]+/preview)(\\?.*)?"
              + "|.*[?&]dry_run=true(&.*)?");

  private final boolean matters;
  private @Nullable String doubt;

  /** Starts tracking a request that has not been sent yet. */
  public CallOutcome(ApiCall call) {
    matters = !call.method().equals("GET") && !HARMLESS.matcher(call.path()).matches();
  }

  /** Returns whether this is a proxy's error, in which case the request may have been forwarded. */
  static boolean isProxyFailure(ApiResult.Response response) {
    int status = response.status();
    if (status < 500) {
      return false;
    }
    ObjectNode problem = json(response);
    return !problem.has("outcome") && (status == 502 || status == 504 || !problem.has("code"));
  }

  /** Records a request that was sent and got no response. */
  void lost(String reason) {
    if (matters && doubt == null) {
      doubt = reason;
    }
  }

  /** Records a response. */
  void received(ApiResult.Response response) {
    if (isProxyFailure(response) || (!response.succeeded() && saysUnknown(response))) {
      lost("%s responded with status %d".formatted(response.endpoint(), response.status()));
    }
  }

  /** Returns the result to report when this is the final response. */
  public ApiResult.Response endedBy(ApiResult.Response response) {
    received(response);
    if (doubt == null || response.succeeded() || saysUnknown(response)) {
      return response;
    }
    // Keep it a response, because polling commands inspect its status and code.
    ObjectNode problem = json(response);
    String warning =
        "it is not known whether this took effect (%s); check before you act on it"
            .formatted(doubt);
    String detail = problem.path("detail").asString("");
    problem.put("outcome", "unknown");
    problem.put("detail", detail.isEmpty() ? warning : warning + ". Last response: " + detail);
    return new ApiResult.Response(response.endpoint(), response.status(), problem.toString());
  }

  /** Returns the result to report when no endpoint responded. */
  ApiResult endedBy(ApiResult.Unreachable unreachable) {
    return doubt == null ? unreachable : new ApiResult.Unknown(unreachable.why());
  }

  /** Returns all fields of the body; none if it is not a JSON object. */
  private static ObjectNode json(ApiResult.Response response) {
    return response.tryAs(ObjectNode.class).orElseGet(JsonNodeFactory.instance::objectNode);
  }

  private static boolean saysUnknown(ApiResult.Response response) {
    return Failure.hasOutcome(response, "unknown");
  }
}
