package io.tidemark.client;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Selects documents to list or export. Immutable: each method returns a new filter.
 *
 * <pre>{@code DocumentFilter.all().period("2026").state(Document.State.CANCELLED)}</pre>
 */
public final class DocumentFilter {
  private final Map<String, String> parameters;

  private DocumentFilter(Map<String, String> parameters) {
    this.parameters = parameters;
  }

  /** Selects every document. */
  public static DocumentFilter all() {
    return new DocumentFilter(Map.of("limit", "1000"));
  }

  /** Selects one period, such as {@code 2026} or {@code 2026-11}. */
  public DocumentFilter period(String label) {
    return with("period", label);
  }

  /** Selects one series. */
  public DocumentFilter series(String series) {
    return with("series", series);
  }

  /** Selects documents that are issued, or those that are cancelled. */
  public DocumentFilter state(Document.State state) {
    return with("state", state.word());
  }

  /** Selects documents of this day or later. */
  public DocumentFilter from(LocalDate day) {
    return with("from", day.toString());
  }

  /** Selects documents of this day or earlier. */
  public DocumentFilter to(LocalDate day) {
    return with("to", day.toString());
  }

  /** Reverses the order of issue. */
  public DocumentFilter newestFirst() {
    return with("order", "newest");
  }

  /** Sets how many documents one request fetches: at most 1,000, which is the default. */
  public DocumentFilter pageSize(int documents) {
    return with("limit", Integer.toString(documents));
  }

  private DocumentFilter with(String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(parameters);
    more.put(name, value);
    return new DocumentFilter(more);
  }

  /** Returns the query of a page, with its question mark unless it is empty. */
  String query(String pageToken) {
    StringBuilder query = new StringBuilder();
    (pageToken.isEmpty() ? this : with("page_token", pageToken))
        .parameters.forEach((name, value) ->
            query
                .append(query.length() == 0 ? '?' : '&')
                .append(name)
                .append('=')
                .append(ClientRequest.segment(value)));
    return query.toString();
  }

  @Override
  public String toString() {
    return parameters.toString();
  }
}
