package io.tidemark.tools.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;

/** What became of an {@link ApiCall}. */
public sealed interface ApiResult {

  /** Why it is no success, in a line. */
  default String why() {
    return switch (this) {
      case Answered answered -> Failure.of(answered).lines().getFirst();
      case Unreachable unreachable -> String.join("; ", unreachable.reasons());
      case Unknown unknown -> unknown.reason();
    };
  }

  /**
   * A node answered, whatever it said.
   *
   * @param lastEvent from where to go on with a feed; empty if it is none
   * @param scope whose events a feed has; empty if it is none, or the node is too old to report it
   */
  record Answered(Endpoint endpoint, int status, String text, String lastEvent, String scope)
      implements ApiResult {

    /** An answer that is no feed. */
    public Answered(Endpoint endpoint, int status, String text) {
      this(endpoint, status, text, "", "");
    }

    /** Whether the status is one of success. */
    public boolean succeeded() {
      return status >= 200 && status < 300;
    }

    /**
     * A field of the answer, as text.
     *
     * @throws IllegalStateException if the node did not tell it
     */
    public String field(String name) {
      try {
        JsonNode value = new JsonMapper().readTree(text).path(name);
        if (value.isMissingNode()) {
          throw new IllegalStateException("%s said nothing about %s".formatted(endpoint, name));
        }
        return value.asText();
      } catch (JsonProcessingException e) {
        throw new IllegalStateException("%s did not answer JSON".formatted(endpoint), e);
      }
    }
  }

  /**
   * No node answered, and nothing that matters happened.
   *
   * @param reasons one for each endpoint that was tried
   */
  record Unreachable(List<String> reasons) implements ApiResult {
    public Unreachable {
      reasons = List.copyOf(reasons);
    }
  }

  /** The call went out, the answer did not come back, and making it again could do harm. */
  record Unknown(String reason) implements ApiResult {}
}
