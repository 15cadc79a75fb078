package io.tidemark.client;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Sends requests with the JDK's HTTP client, which opens connections on demand. */
final class HttpSender implements Sender {
  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

  private final HttpClient http;

  HttpSender(Executor executor, @Nullable SSLContext tls) {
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

  @Override
  public CompletableFuture<ClientResponse> send(Node node, ClientRequest call, String credential) {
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
    if (!credential.isEmpty()) {
      request.header("Authorization", "Bearer " + credential);
    }
    if (!call.idempotencyKey().isEmpty()) {
      request.header("Idempotency-Key", call.idempotencyKey());
    }
    if (call.unlessShared()) {
      request.header("Tidemark-Void", "unless-shared");
    }
    CompletableFuture<HttpResponse<String>> sent =
        http.sendAsync(request.build(), BodyHandlers.ofString(StandardCharsets.UTF_8));
    return Waiting.map(
        sent,
        response ->
            new ClientResponse(
                response.statusCode(),
                response.body(),
                response.headers().firstValue(LeaderGuess.HEADER).orElse(""),
                response.headers().firstValue("Retry-After").orElse("")));
  }
}
