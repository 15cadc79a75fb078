package io.tidemark.tools.client;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

/** Sends one request with {@code java.net.http}, for what {@code HttpURLConnection} can't do. */
final class SingleRequest {

  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

  private SingleRequest() {}

  /** Sends the request once, and returns the response whatever its status. */
  static ApiResult.Response send(Endpoint endpoint, ApiCall call, String contentType)
      throws IOException {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_MAX)
            .followRedirects(HttpClient.Redirect.NEVER);
    if (endpoint.trust() != null) {
      client.sslContext(endpoint.trust());
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(endpoint.base().resolve(call.path()))
            .timeout(Duration.ofMillis(call.responseMillisMax()))
            .method(
                call.method(),
                call.body() == null
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(call.body()))
            .header("Accept", call.accept())
            .header("Content-Type", contentType);
    call.headers().forEach(request::header);
    endpoint.credentials().forEach(request::header);
    try (HttpClient open = client.build()) {
      HttpResponse<String> response = open.send(request.build(), BodyHandlers.ofString());
      return new ApiResult.Response(endpoint, response.statusCode(), response.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the response", e);
    }
  }
}
