package io.tidemark.tools.event;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Reads the events of a cluster page by page. For one thread. */
public final class EventFeed {

  private static final String PATH = "/v1/events?limit=5000";
  private static final int WAIT_SECONDS = 30;
  private static final int ANSWER_MILLIS_MAX = (WAIT_SECONDS + 10) * 1_000;

  private final ClientOptions client;
  private final JsonMapper mapper = new JsonMapper();
  private String last;
  private String scope = "";

  /**
   * A reader.
   *
   * @param after the id of the last event that is known; empty for none
   */
  public EventFeed(ClientOptions client, String after) {
    this.client = client;
    this.last = after;
  }

  /** What came of asking for more. */
  public sealed interface Page {

    /**
     * The next events, each as the node told it.
     *
     * @param gap why they don't follow those before; empty if they do
     */
    record Lines(String gap, List<String> lines) implements Page {}

    /** There was no answer. */
    record Failed(ApiResult result) implements Page {}
  }

  /** The next events; none if there are none, or none came for a while. */
  public Page next(boolean wait) throws JsonProcessingException {
    String path = PATH + (last.isEmpty() ? "" : "&after=" + last);
    ApiCall call =
        new ApiCall(
            "GET",
            wait ? path + "&wait=%ds".formatted(WAIT_SECONDS) : path,
            null,
            "application/x-ndjson",
            true);
    ApiResult result = client.call(call.answeredWithin(ANSWER_MILLIS_MAX));
    if (!(result instanceof ApiResult.Answered answered) || !answered.succeeded()) {
      return new Page.Failed(result);
    }
    scope = answered.scope();
    List<String> lines = answered.text().lines().toList();
    String gap = "";
    if (!lines.isEmpty() && !mapper.readTree(lines.getFirst()).has("id")) {
      gap = lines.getFirst();
      lines = lines.subList(1, lines.size());
    }
    String told = lines.isEmpty() ? "" : read(lines.getLast()).path("id").asText();
    last = !answered.lastEvent().isEmpty() ? answered.lastEvent() : told.isEmpty() ? last : told;
    return new Page.Lines(gap, lines);
  }

  /**
   * The same.
   *
   * @throws IOException if there was no answer
   */
  public Page.Lines nextLines(boolean wait) throws IOException {
    return switch (next(wait)) {
      case Page.Failed(var result) -> throw new IOException(result.why());
      case Page.Lines lines -> lines;
    };
  }

  /** From where it goes on: the last event, also if the caller may not read it. */
  public String last() {
    return last;
  }

  /** The {@link FeedScope} of the last page; empty if the node didn't report one. */
  public String scope() {
    return scope;
  }

  /** The number at the end of an event's id; events are numbered without gaps. 0 if it has none. */
  public static long numberOf(String id) {
    String number = id.substring(id.lastIndexOf('-') + 1);
    return number.matches("[0-9]{1,18}") ? Long.parseLong(number) : 0;
  }

  JsonNode read(String line) throws JsonProcessingException {
    return Objects.requireNonNull(mapper.readTree(line));
  }
}
