package io.tidemark.client;

import java.util.List;
import java.util.Map;

/**
 * The unprinted series of one namespace: a counter for each conversation, account or other entity.
 * It is thread-safe.
 *
 * <p>A series is created by its first number. Its name is any text of 1 to 255 characters. Each
 * call for numbers has an idempotency key, so the client's retries skip none.
 *
 * <pre>{@code String position = client.series("chat").next(conversation, messageId);}</pre>
 */
public final class SeriesCounters {
  private final AsyncSeriesCounters async;

  SeriesCounters(AsyncSeriesCounters async) {
    this.async = async;
  }

  /**
   * Takes the next number of a series. If the outcome is unknown, that number may be lost, so
   * prefer {@link #next(String, String)}.
   */
  public String next(String series) {
    return Waiting.await(async.next(series));
  }

  /**
   * Like {@link #next(String)}, with your own key. Repeating the call within a day returns the same
   * number.
   *
   * @param idempotencyKey 1 to 255 visible ASCII characters; unique to this request
   */
  public String next(String series, String idempotencyKey) {
    return Waiting.await(async.next(series, idempotencyKey));
  }

  /**
   * Takes the next number of up to 1,000 series, all or none, and returns them in the same order. A
   * repeated name gets consecutive numbers.
   */
  public List<String> nextInEach(List<String> series) {
    return Waiting.await(async.nextInEach(series));
  }

  /** Like {@link #nextInEach(List)}, with your own key, as for {@link #next(String, String)}. */
  public List<String> nextInEach(List<String> series, String idempotencyKey) {
    return Waiting.await(async.nextInEach(series, idempotencyKey));
  }

  /**
   * Reads the last numbers of up to 1,000 series at one moment, by name. A series that has issued
   * nothing or is deleted has no entry.
   */
  public Map<String, String> last(List<String> series) {
    return Waiting.await(async.last(series));
  }

  /**
   * Erases the name of a series, if it exists. If the name is used again, it continues after its
   * last number. This needs the permission to manage the namespace.
   */
  public void delete(String series) {
    Waiting.await(async.delete(series));
  }
}
