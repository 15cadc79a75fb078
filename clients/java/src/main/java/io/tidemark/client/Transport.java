package io.tidemark.client;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Sends single requests. */
final class Transport {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

  private final String apiKey;
  private final HttpClient http;
  private final ExecutorService executor;

  /**
   * Creates a transport; connections are opened on demand.
   *
   * @param apiKey empty if there is none
   * @param tls null for the JDK's default
   */
  Transport(String apiKey, @Nullable SSLContext tls) {
    this.apiKey = apiKey;
    AtomicInteger threads = new AtomicInteger();
    this.executor =
        Executors.newCachedThreadPool(
            task -> {
              Thread thread = new Thread(task, "tidemark-client-" + threads.incrementAndGet());
              thread.setDaemon(true);
              return thread;
            });
    // HTTP/2 would put all requests on one connection, so that they would all fail together.
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_MAX)
            .executor(executor);
    if (tls != null) {
      builder.sslContext(tls);
    }
    this.http = builder.build();
  }

  /** Returns the executor for callers' callbacks, which may block. */
  ExecutorService executor() {
    return executor;
  }

  /** Runs a task on that executor after a delay. */
  void later(long millis, Runnable task) {
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, executor).execute(task);
  }

  /** Sends a request to a node. The timeout covers the whole response, including its body. */
  CompletableFuture<HttpResponse<byte[]>> send(Node node, ClientRequest call, long millisMax) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.at(call))
            .header("Accept", "application/json")
            .method(
                call.method(),
                call.body().isEmpty()
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(call.body()));
    if (!call.body().isEmpty()) {
      request.header("Content-Type", "application/json");
    }
    if (!apiKey.isEmpty()) {
      request.header("Authorization", "Bearer " + apiKey);
    }
    if (!call.idempotencyKey().isEmpty()) {
      request.header("Idempotency-Key", call.idempotencyKey());
    }
    CompletableFuture<HttpResponse<byte[]>> sent =
        http.sendAsync(request.build(), BodyHandlers.ofByteArray());
    // HttpRequest's own timeout only covers the response headers.
    return sent.copy()
        .orTimeout(millisMax, TimeUnit.MILLISECONDS)
        .whenComplete((response, failure) -> sent.cancel(true));
  }
}
