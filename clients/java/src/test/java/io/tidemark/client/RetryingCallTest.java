package io.tidemark.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Overlapping attempts and credentials, with requests that the test completes. */
@Timeout(30)
final class RetryingCallTest {
  private static final ClientResponse ID = new ClientResponse(200, "{\"id\":\"7\"}", "", "");
  private static final ClientResponse UNAUTHORIZED = new ClientResponse(401, "{}", "", "");
  private static final ClientResponse DRAINING =
      new ClientResponse(503, "{\"outcome\":\"refused\"}", "", "600");

  private record Sent(String credential, CompletableFuture<ClientResponse> response) {}

  private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final AtomicInteger tokens = new AtomicInteger();
  private final Credentials rotating =
      new Credentials.Provided(() -> "t" + tokens.incrementAndGet());

  private CompletableFuture<ClientResponse> send(ClientRequest call, String credential) {
    if (call.path().startsWith("/health")) {
      return CompletableFuture.completedFuture(ID);
    }
    Sent request = new Sent(credential, new CompletableFuture<>());
    sent.add(request);
    return request.response();
  }

  private CompletableFuture<String> generate(int nodes, long millis, Credentials credentials) {
    return TidemarkClient.builder()
        .urls(Collections.nCopies(nodes, "http://fake.invalid"))
        .deadline(Duration.ofMillis(millis))
        .build(new Transport(credentials, threads -> (node, call, key) -> send(call, key)))
        .async()
        .generate("orders");
  }

  private static TidemarkException failure(CompletableFuture<?> call) {
    return assertThrows(TidemarkException.class, () -> Waiting.await(call));
  }

  @Test
  void aSlowAttemptWinsAndTheOtherIsCancelled() throws Exception {
    CompletableFuture<String> call = generate(3, 3_000, Credentials.NONE);
    Sent first = sent.take();
    Sent second = sent.take();
    first.response().complete(ID);

    assertEquals("7", call.get());
    assertTrue(second.response().isCancelled());
  }

  @Test
  void aSlowAttemptIsAwaitedWhenNoRetryIsLeft() throws Exception {
    CompletableFuture<String> call = generate(1, 3_000, Credentials.NONE);
    Sent first = sent.take();
    sent.take().response().complete(DRAINING);
    first.response().complete(ID);

    assertEquals("7", call.get());
  }

  @Test
  void aRefusalBesideASlowAttemptHasAnUnknownOutcome() throws Exception {
    CompletableFuture<String> call = generate(3, 1_500, Credentials.NONE);
    sent.take();
    sent.take().response().complete(UNAUTHORIZED);

    assertTrue(failure(call).isOutcomeUnknown());
  }

  @Test
  void theDeadlineEndsAllAttempts() {
    assertTrue(failure(generate(5, 200, Credentials.NONE)).isOutcomeUnknown());
    assertTrue(sent.stream().allMatch(each -> each.response().isDone()));
  }

  private static String failureToConnect(Throwable cause) {
    Throwable wrapped = new ConnectException().initCause(new ConnectException().initCause(cause));
    Sender sender = (node, call, key) -> CompletableFuture.failedFuture(wrapped);
    try (TidemarkClient client =
        TidemarkClient.builder()
            .urls("http://fake.invalid")
            .deadline(Duration.ofMillis(50))
            .build(new Transport(Credentials.NONE, threads -> sender))) {
      return failure(client.async().generate("orders")).detail();
    }
  }

  @Test
  void aFailureToConnectNamesItsCause() {
    assertEquals(
        "POST /v1/generate at http://fake.invalid: the host name can't be resolved",
        failureToConnect(new UnresolvedAddressException()));
    assertTrue(failureToConnect(new NoRouteToHostException("No route")).endsWith(": No route"));
  }

  @Test
  void cancellingACallCancelsItsRequest() throws Exception {
    generate(1, 30_000, Credentials.NONE).cancel(true);

    assertTrue(sent.take().response().isCancelled());
  }

  @Test
  void credentialsAreRefreshedOnce() throws Exception {
    CompletableFuture<String> call = generate(1, 30_000, rotating);
    for (String token : List.of("t1", "t2")) {
      Sent request = sent.take();
      assertEquals(token, request.credential());
      request.response().complete(UNAUTHORIZED);
    }

    assertEquals(TidemarkException.Kind.REFUSED, failure(call).kind());
    assertEquals(2, tokens.get());
  }

  @Test
  void rejectedCredentialsAreNotSentAgain() throws Exception {
    CompletableFuture<String> call = generate(1, 30_000, new Credentials.Provided(() -> "same"));
    sent.take().response().complete(UNAUTHORIZED);

    assertEquals(401, failure(call).status());
    assertTrue(sent.isEmpty());
  }

  @Test
  void aProviderThatFailsOrHangsSendsNothing() {
    for (CredentialProvider provider :
        List.<CredentialProvider>of(
            () -> "secret\nkey",
            () -> {
              throw new IOException("secret");
            },
            new CompletableFuture<String>()::get)) {
      TidemarkException failure = failure(generate(1, 100, new Credentials.Provided(provider)));

      assertEquals(TidemarkException.CREDENTIALS_UNAVAILABLE, failure.code());
      assertEquals(TidemarkException.Kind.UNAVAILABLE, failure.kind());
      assertFalse(failure.getMessage().contains("secret"));
    }
    assertTrue(sent.isEmpty());
  }
}
