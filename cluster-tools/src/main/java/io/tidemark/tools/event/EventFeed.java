package io.tidemark.tools.event;

import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.ClientOptions;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/** Reads a cluster's events page by page. Not thread-safe. */
public final class EventFeed {

  private static final int PAGE_MAX = 5_000;
  private static final String PATH = "/v1/events?limit=" + PAGE_MAX;
  private static final int WAIT_SECONDS = 30;
  private static final int RESPONSE_MILLIS_MAX = (WAIT_SECONDS + 10) * 1_000;

  private final ClientOptions client;
  private final EventQueryOptions query;
  private String last;
  private boolean more;
  private boolean full;
  private String scope = "";

  /**
   * Creates a reader.
   *
   * @param after the id of the event to start after; empty to start at the oldest
   */
  public EventFeed(ClientOptions client, String after) {
    this(client, after, new EventQueryOptions());
  }

  EventFeed(ClientOptions client, String after, EventQueryOptions query) {
    this.client = client;
    this.query = query;
    this.last = after;
  }

  /** The result of requesting a page. */
  public sealed interface Page {

    /**
     * The next events, exactly as the node sent them.
     *
     * @param gap why events are missing before this page; empty if none are
     */
    record Lines(String gap, List<String> lines) implements Page {}

    /** The request failed. */
    record Failed(ApiResult result) implements Page {}
  }

  /** Fetches the next page. It is empty if there are no new events, or the wait timed out. */
  public Page next(boolean wait) {
    String cursor = query.isNewestFirst() ? "&before=" : "&after=";
    String path = query.addedTo(PATH) + (last.isEmpty() ? "" : cursor + last);
    ApiCall call =
        new ApiCall(
            "GET",
            wait ? path + "&wait=%ds".formatted(WAIT_SECONDS) : path,
            null,
            "application/x-ndjson",
            true);
    ApiResult result = client.call(call.withResponseTimeout(RESPONSE_MILLIS_MAX));
    if (!(result instanceof ApiResult.Response response) || !response.succeeded()) {
      return new Page.Failed(result);
    }
    scope = response.scope();
    more = response.moreEvents().orElse(false);
    List<String> lines = response.text().lines().toList();
    String gap = "";
    if (!lines.isEmpty() && !ApiJson.MAPPER.readTree(lines.getFirst()).has("id")) {
      gap = lines.getFirst();
      lines = lines.subList(1, lines.size());
    }
    full = lines.size() >= PAGE_MAX;
    String lastInPage = lines.isEmpty() ? "" : read(lines.getLast()).path("id").asString();
    last =
        !response.lastEvent().isEmpty()
            ? response.lastEvent()
            : lastInPage.isEmpty() ? last : lastInPage;
    return new Page.Lines(gap, lines);
  }

  /**
   * Works like {@link #next}, but throws on failure.
   *
   * @throws IOException if the request failed
   */
  public Page.Lines nextLines(boolean wait) throws IOException {
    return switch (next(wait)) {
      case Page.Failed(var result) -> throw new IOException(result.why());
      case Page.Lines lines -> lines;
    };
  }

  /** Returns the id to resume after, which may be an event that the caller can't read. */
  public String last() {
    return last;
  }

  /** Returns the {@link FeedScope} of the last page. */
  public String scope() {
    return scope;
  }

  /** Returns whether the node has more events to examine, even if the last page was empty. */
  boolean hasMore() {
    return more;
  }

  /** Returns whether the last page reached the newest event. */
  public boolean isAtEnd() {
    return !more && !full;
  }

  /** Returns the id of the cluster that recorded an event. */
  public static String clusterOf(String id) {
    return id.substring(0, Math.max(0, id.lastIndexOf('-')));
  }

  /** Returns the gapless sequence number at the end of an event id, or 0 if there is none. */
  public static long numberOf(String id) {
    String number = id.substring(id.lastIndexOf('-') + 1);
    return number.matches("[0-9]{1,18}") ? Long.parseLong(number) : 0;
  }

  JsonNode read(String line) {
    return Objects.requireNonNull(ApiJson.MAPPER.readTree(line));
  }
}
