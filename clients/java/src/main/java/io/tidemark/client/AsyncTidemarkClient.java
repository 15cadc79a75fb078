package io.tidemark.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The asynchronous version of {@link TidemarkClient}. Futures fail with a {@link
 * TidemarkException}. Callbacks on them may block.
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

  <T> CompletableFuture<T> send(ClientRequest call, RetryingCall.Reader<T> reader) {
    if (call.hasEmptySegment()) {
      return CompletableFuture.failedFuture(
          TidemarkException.refused(
              "request_invalid", "a name, ID or ref must not be empty: " + call));
    }
    long startNanos = System.nanoTime();
    CompletableFuture<T> result = RetryingCall.send(transport, nodes, call, millisMax, reader);
    for (CallListener listener : transport.listeners()) {
      var _ =
          result.whenComplete((_, failure) ->
              listener.ended(
                  call.operation(), Duration.ofNanos(System.nanoTime() - startNanos), failure));
    }
    return result;
  }

  /** Generates one ID from a namespace. */
  public CompletableFuture<String> generate(String namespace) {
    return send(IdRequest.of(namespace).call(), response -> Generated.read(response).id());
  }

  /** Generates {@code count} IDs, up to 10,000, from a namespace. */
  public CompletableFuture<List<String>> generate(String namespace, int count) {
    return generate(IdRequest.of(namespace).count(count));
  }

  /** Generates the requested IDs; the result has at least one. */
  public CompletableFuture<List<String>> generate(IdRequest request) {
    return send(request.call(), response -> Generated.read(response).ids());
  }

  /** Like {@link #generate(IdRequest)}, and reports whether the ref's document is cancelled. */
  public CompletableFuture<Generated> generateWithState(IdRequest request) {
    return send(request.call(), Generated::read);
  }

  /** Returns the counters of a namespace with unprinted series. */
  public AsyncSeriesCounters series(String namespace) {
    return new AsyncSeriesCounters(this, namespace);
  }

  /** Reads the number that a counter would issue next; see {@link TidemarkClient#peek}. */
  public CompletableFuture<String> peek(String namespace) {
    CompletableFuture<Optional<String>> next =
        send(
            ClientRequest.get("/v1/namespaces/" + ClientRequest.segment(namespace) + "/counter"),
            response -> {
              var _ = response.requiredText("name");
              return response.optionalText("next");
            });
    return Waiting.map(
        next,
        value ->
            value.orElseThrow(() ->
                TidemarkException.refused(
                    "wrong_kind",
                    namespace
                        + " is not a monotonic sequence without a template, a step or series")));
  }

  /** Returns the register of a namespace's documents. */
  public AsyncDocuments documents(String namespace) {
    return new AsyncDocuments(this, namespace);
  }

  /** Looks up the number bound to a document's ref; empty if there is none. */
  public CompletableFuture<Optional<String>> find(String namespace, String ref) {
    return Waiting.map(documents(namespace).find(ref), found -> found.map(Document::id));
  }

  static <T> CompletableFuture<Optional<T>> orNone(CompletableFuture<T> found, String code) {
    CompletableFuture<Optional<T>> optional =
        found
            .thenApply(Optional::of)
            .exceptionallyCompose(failure -> {
              TidemarkException problem = TidemarkException.in(failure);
              return problem != null && problem.code().equals(code)
                  ? CompletableFuture.completedFuture(Optional.empty())
                  : CompletableFuture.failedFuture(failure);
            });
    return Waiting.cancelling(found, optional);
  }

  /** Decodes an ID. */
  public CompletableFuture<DecodedId> decode(String id) {
    return decode(Map.of("id", id));
  }

  /** Decodes an ID of the given namespace. */
  public CompletableFuture<DecodedId> decode(String id, String namespace) {
    return decode(Map.of("id", id, "namespace", namespace));
  }

  private CompletableFuture<DecodedId> decode(Map<String, Object> fields) {
    return send(ClientRequest.post("/v1/ids/decode", fields).withDurable(false), DecodedId::read);
  }

  /** Opens a transaction that reserves nothing; see {@link TidemarkClient#begin()}. */
  public CompletableFuture<Transaction> begin() {
    return send(ClientRequest.post(Transaction.PATH, Map.of()), Transaction::read);
  }

  /** Opens a transaction, or returns the one that the same request already opened. */
  public CompletableFuture<Transaction> reserve(TransactionRequest request) {
    return send(request.call(), Transaction::read);
  }

  /**
   * Commits a transaction and assigns its numbers. Fails with {@code transaction_ended} if it has
   * expired and been reopened since {@link #reserve} returned it.
   */
  public CompletableFuture<Transaction> commit(Transaction opened) {
    return commit(opened.id(), opened.attempt());
  }

  /** Commits a stored {@link Transaction#attempt()}; an empty one means the first attempt. */
  public CompletableFuture<Transaction> commit(String id, String attempt) {
    return end(id, "/commit", attempt, "");
  }

  /**
   * Commits a transaction and assigns its numbers. Fails with {@code transaction_ended} if it has
   * ever been reopened, so prefer {@link #commit(Transaction)}.
   */
  public CompletableFuture<Transaction> commit(String id) {
    return commit(id, "");
  }

  /**
   * Voids a transaction, so that it produces no document. Fails with {@code transaction_ended} if
   * it has expired and been reopened since {@link #reserve} returned it.
   */
  public CompletableFuture<Transaction> voidTransaction(Transaction opened, String reason) {
    return voidTransaction(opened.id(), opened.attempt(), reason);
  }

  /** Voids a stored {@link Transaction#attempt()}; an empty one means the first attempt. */
  public CompletableFuture<Transaction> voidTransaction(String id, String attempt, String reason) {
    return end(id, "/void", attempt, reason);
  }

  /** Voids a transaction. Fails with {@code transaction_ended} if it has ever been reopened. */
  public CompletableFuture<Transaction> voidTransaction(String id, String reason) {
    return voidTransaction(id, "", reason);
  }

  /** Cancels a committed transaction, marking its numbers as belonging to a void document. */
  public CompletableFuture<Transaction> cancel(String id, String reason) {
    return end(id, "/cancel", "", reason);
  }

  /** Voids an attempt, but leaves it open if another worker may be running it too. */
  CompletableFuture<Transaction> voidUnlessShared(Transaction opened, String reason) {
    return send(
        ending(opened.id(), "/void", opened.attempt(), reason).withUnlessShared(),
        Transaction::read);
  }

  private CompletableFuture<Transaction> end(
      String id, String action, String attempt, String reason) {
    return send(ending(id, action, attempt, reason), Transaction::read);
  }

  private static ClientRequest ending(String id, String action, String attempt, String reason) {
    Map<String, Object> body = new LinkedHashMap<>();
    if (!attempt.isEmpty()) {
      body.put("attempt", attempt);
    }
    if (!reason.isEmpty()) {
      body.put("reason", reason);
    }
    return ClientRequest.post(Transaction.path(id, action), body);
  }

  /** Registers a webhook that undoes a step; see {@link TidemarkClient#addCompensation}. */
  public CompletableFuture<String> addCompensation(Transaction opened, String url, String body) {
    Map<String, Object> fields = new LinkedHashMap<>(Map.of("url", url, "body", body));
    if (!opened.attempt().isEmpty()) {
      fields.put("attempt", opened.attempt());
    }
    return send(
        ClientRequest.post(Transaction.path(opened.id(), "/compensations"), fields),
        response -> response.requiredText("id"));
  }

  /** Returns the status of a transaction; empty if it is not found. */
  public CompletableFuture<Optional<Transaction>> transaction(String id) {
    return orNone(
        send(ClientRequest.get(Transaction.path(id, "")), Transaction::read),
        "transaction_not_found");
  }

  /** Returns the rule of a namespace. */
  CompletableFuture<JsonObject> rule(String namespace) {
    return send(
        ClientRequest.get("/v1/namespaces/" + ClientRequest.segment(namespace)),
        response -> response);
  }
}
