package io.tidemark.client;

import java.util.concurrent.CompletableFuture;

/** Delivers single requests, over HTTP or to the fake. Thread-safe. */
interface Sender {
  /**
   * Sends a request without blocking. Completing or cancelling the future abandons the request.
   *
   * @param credential empty if there is none
   */
  CompletableFuture<ClientResponse> send(Node node, ClientRequest call, String credential);
}
