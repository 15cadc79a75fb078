package io.tidemark.tools.client;

import io.tidemark.http.json.ApiJson;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** The result of an {@link ApiCall}. */
public sealed interface ApiResult {

  /** Returns a one-line description of the failure. */
  default String why() {
    return switch (this) {
      case Response response -> Failure.of(response).lines().getFirst();
      case Unreachable unreachable -> String.join("; ", unreachable.reasons());
      case Unknown unknown -> unknown.reason();
    };
  }

  /**
   * A response, with any status.
   *
   * @param lastEvent the position at which to resume an event feed; empty for other responses
   * @param scope the scope of an event feed; empty for other responses
   * @param moreEvents whether events beyond {@code lastEvent} remain to be examined; empty for
   *     other responses
   * @param etag the header {@code ETag} of a GET; empty if there is none
   */
  record Response(
      Endpoint endpoint,
      int status,
      String text,
      String lastEvent,
      String scope,
      Optional<Boolean> moreEvents,
      String etag)
      implements ApiResult {

    /** Creates a response that is not an event feed. */
    public Response(Endpoint endpoint, int status, String text) {
      this(endpoint, status, text, "", "", Optional.empty(), "");
    }

    /** Returns whether the status is 2xx. */
    public boolean succeeded() {
      return status >= 200 && status < 300;
    }

    /**
     * Returns the body as one of the API's records.
     *
     * @throws IllegalStateException if the body doesn't fit the record
     */
    public <T> T as(Class<T> type) {
      try {
        return ApiJson.MAPPER.readValue(text, type);
      } catch (JacksonException e) {
        throw new IllegalStateException(
            "the response of %s is not the expected JSON".formatted(endpoint), e);
      }
    }

    /**
     * Returns the body as one of the API's records; empty if it is none, such as a proxy's page.
     */
    public <T> Optional<T> tryAs(Class<T> type) {
      try {
        return Optional.ofNullable(ApiJson.MAPPER.readValue(text, type));
      } catch (JacksonException e) {
        return Optional.empty();
      }
    }
  }

  /**
   * No node responded, and the request had no significant effect.
   *
   * @param reasons one for each endpoint that was tried
   */
  record Unreachable(List<String> reasons) implements ApiResult {
    public Unreachable {
      reasons = List.copyOf(reasons);
    }
  }

  /** The request was sent, no response arrived, and a retry would be unsafe. */
  record Unknown(String reason) implements ApiResult {}
}
