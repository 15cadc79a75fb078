package io.tidemark.jepsen.client;

import io.tidemark.jepsen.history.Operation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The outcome of a call.
 *
 * @param conclusion whether it took effect: {@link Operation.Type#OK}, {@code FAIL} or {@code INFO}
 * @param status the HTTP status; 0 if there was no response
 * @param body the response body
 * @param error why it is not {@code OK}
 */
public record CallResult(
    Operation.Type conclusion, int status, JsonNode body, @Nullable String error) {

  /** Returns whether the response had a success status. */
  public boolean isOk() {
    return conclusion == Operation.Type.OK;
  }
}
