package io.tidemark.client;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The asynchronous version of {@link SeriesCounters}, which describes the methods in full. */
public final class AsyncSeriesCounters {
  private final AsyncTidemarkClient client;
  private final String namespace;
  private final String path;

  AsyncSeriesCounters(AsyncTidemarkClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
    this.path = "/v1/namespaces/" + ClientRequest.segment(namespace) + "/series/";
  }

  /** Takes the next number of a series. */
  public CompletableFuture<String> next(String series) {
    return next(series, UUID.randomUUID().toString());
  }

  /** Takes the next number of a series, or returns the one that this key has taken. */
  public CompletableFuture<String> next(String series, String idempotencyKey) {
    return Waiting.map(nextInEach(List.of(series), idempotencyKey), List::getFirst);
  }

  /** Takes the next number of each series. */
  public CompletableFuture<List<String>> nextInEach(List<String> series) {
    return nextInEach(series, UUID.randomUUID().toString());
  }

  /** Takes the next number of each series, or returns those that this key has taken. */
  public CompletableFuture<List<String>> nextInEach(List<String> series, String idempotencyKey) {
    List<String> names = List.copyOf(series);
    return client.send(
        ClientRequest.post("/v1/generate", Map.of("namespace", namespace, "series", names))
            .withIdempotencyKey(Arguments.notEmpty("idempotencyKey", idempotencyKey)),
        response -> oneForEach(names, Generated.read(response).ids()));
  }

  /** Reads the last number of each series that has one. */
  public CompletableFuture<Map<String, String>> last(List<String> series) {
    List<String> names = List.copyOf(series);
    return client.send(
        ClientRequest.post(path + "read", Map.of("series", names)).withDurable(false),
        response -> lastNumbers(oneForEach(names, response.objects("series"))));
  }

  /** Erases the name of a series. */
  public CompletableFuture<Void> delete(String series) {
    // In a path, a proxy could resolve a name such as "..", and would log it.
    CompletableFuture<Long> sent =
        client.send(
            ClientRequest.post(path + "delete", Map.of("series", List.of(series))),
            response -> {
              if (!response.fields().containsKey("deleted")) {
                throw new MalformedResponseException("the field deleted is missing");
              }
              return response.number("deleted");
            });
    return Waiting.cancelling(sent, sent.thenAccept(_ -> {}));
  }

  private static <T> List<T> oneForEach(List<String> names, List<T> results)
      throws MalformedResponseException {
    if (results.size() != names.size()) {
      throw new MalformedResponseException(
          "got %d results for %d series".formatted(results.size(), names.size()));
    }
    return results;
  }

  private static Map<String, String> lastNumbers(List<JsonObject> series)
      throws MalformedResponseException {
    Map<String, String> numbers = new LinkedHashMap<>();
    for (JsonObject each : series) {
      String name = each.requiredText("name");
      each.optionalText("last").ifPresent(last -> numbers.put(name, last));
    }
    return Collections.unmodifiableMap(numbers);
  }
}
