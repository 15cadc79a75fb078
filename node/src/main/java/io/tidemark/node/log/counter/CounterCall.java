package io.tidemark.node.log.counter;

import java.util.concurrent.CompletableFuture;

/** A request on its way, and its response, of which only the first counts. */
public record CounterCall(CounterRequest request, CompletableFuture<CounterResponse> response) {

  public CounterCall(CounterRequest request) {
    this(request, new CompletableFuture<>());
  }

  public void serve(CounterValues values, CounterReason reason) {
    response.complete(CounterResponse.served(values, reason));
  }

  public void decline(CounterReason reason) {
    response.complete(CounterResponse.declined(reason));
  }
}
