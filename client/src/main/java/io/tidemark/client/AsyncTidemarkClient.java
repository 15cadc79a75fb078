package io.tidemark.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The calls of {@link TidemarkClient} without waiting. A future fails with a {@link
 * TidemarkException}, and code that continues one may block.
 */
public final class AsyncTidemarkClient {
  private final Transport transport;
  private final Nodes nodes;
  private final long millisMax;

  AsyncTidemarkClient(Transport transport, Nodes nodes, long millisMax) {
    this.transport = transport;
    this.nodes = nodes;
    this.millisMax = millisMax;
  }

  AsyncTidemarkClient within(long otherMillisMax) {
    return new AsyncTidemarkClient(transport, nodes, otherMillisMax);
  }

  long millisMax() {
    return millisMax;
  }

  private <T> CompletableFuture<T> send(Call call, RepeatedCall.Reader<T> reader) {
    return RepeatedCall.send(transport, nodes, call, millisMax, reader);
  }

  /** One ID by the rule of a namespace. */
  public CompletableFuture<String> generate(String namespace) {
    return generate(IdRequest.of(namespace)).thenApply(ids -> ids.get(0));
  }

  /** So many IDs, up to 10,000, by the rule of a namespace. */
  public CompletableFuture<List<String>> generate(String namespace, int count) {
    return generate(IdRequest.of(namespace).count(count));
  }

  /** The IDs that a request describes, at least one. */
  public CompletableFuture<List<String>> generate(IdRequest request) {
    return send(
        request.call(),
        answer -> {
          List<String> ids = answer.texts("ids");
          return ids.isEmpty() ? List.of(answer.requiredText("id")) : ids;
        });
  }

  /** The number that a document has; empty if it has none. */
  public CompletableFuture<Optional<String>> find(String namespace, String ref) {
    String path = "/v1/namespaces/%s/refs/%s".formatted(Call.segment(namespace), Call.segment(ref));
    return orNone(send(Call.get(path), answer -> answer.requiredText("id")), "ref_not_found");
  }

  private static <T> CompletableFuture<Optional<T>> orNone(
      CompletableFuture<T> found, String code) {
    return found
        .thenApply(Optional::of)
        .exceptionallyCompose(
            failure -> {
              TidemarkException problem = TidemarkException.in(failure);
              return problem != null && problem.code().equals(code)
                  ? CompletableFuture.completedFuture(Optional.empty())
                  : CompletableFuture.failedFuture(failure);
            });
  }

  /** What an ID tells. */
  public CompletableFuture<DecodedId> decode(String id) {
    return decode(Map.of("id", id));
  }

  /** What an ID of a namespace tells. */
  public CompletableFuture<DecodedId> decode(String id, String namespace) {
    return decode(Map.of("id", id, "namespace", namespace));
  }

  private CompletableFuture<DecodedId> decode(Map<String, Object> fields) {
    return send(Call.post("/v1/ids/decode", fields), DecodedId::read);
  }

  /** Opens a transaction, or finds the one that the same request opened. */
  public CompletableFuture<Transaction> reserve(TransactionRequest request) {
    return send(request.call(), Transaction::read);
  }

  /**
   * Gives a transaction its numbers, unless it has expired and been opened again since {@link
   * #reserve} returned it. In that case the code is {@code transaction_ended}.
   */
  public CompletableFuture<Transaction> commit(Transaction opened) {
    return commit(opened.id(), opened.attempt());
  }

  /** The same for a stored {@link Transaction#attempt()}; an empty one matches any attempt. */
  public CompletableFuture<Transaction> commit(String id, String attempt) {
    return end(id, "/commit", attempt, "");
  }

  /** Gives a transaction its numbers, whichever attempt is current. */
  public CompletableFuture<Transaction> commit(String id) {
    return commit(id, "");
  }

  /**
   * Ends a transaction without a document, unless it has expired and been opened again since {@link
   * #reserve} returned it. In that case the code is {@code transaction_ended}.
   */
  public CompletableFuture<Transaction> voidTransaction(Transaction opened, String reason) {
    return voidTransaction(opened.id(), opened.attempt(), reason);
  }

  /** The same for a stored {@link Transaction#attempt()}; an empty one matches any attempt. */
  public CompletableFuture<Transaction> voidTransaction(String id, String attempt, String reason) {
    return end(id, "/void", attempt, reason);
  }

  /** Ends a transaction without a document, whichever attempt is current. */
  public CompletableFuture<Transaction> voidTransaction(String id, String reason) {
    return voidTransaction(id, "", reason);
  }

  /** Marks the numbers of a committed transaction as those of a document that is void now. */
  public CompletableFuture<Transaction> cancel(String id, String reason) {
    return end(id, "/cancel", "", reason);
  }

  private CompletableFuture<Transaction> end(
      String id, String action, String attempt, String reason) {
    Map<String, Object> body = new LinkedHashMap<>();
    if (!attempt.isEmpty()) {
      body.put("attempt", attempt);
    }
    if (!reason.isEmpty()) {
      body.put("reason", reason);
    }
    return send(Call.post(Transaction.path(id, action), body), Transaction::read);
  }

  /** How a transaction stands; empty if nobody knows it. */
  public CompletableFuture<Optional<Transaction>> transaction(String id) {
    return orNone(
        send(Call.get(Transaction.path(id, "")), Transaction::read), "transaction_not_found");
  }

  /** The rule of a namespace. */
  CompletableFuture<JsonObject> rule(String namespace) {
    return send(Call.get("/v1/namespaces/" + Call.segment(namespace)), answer -> answer);
  }
}
