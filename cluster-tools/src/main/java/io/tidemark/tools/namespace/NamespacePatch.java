package io.tidemark.tools.namespace;

import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.CallOutcome;
import io.tidemark.tools.client.Endpoint;
import io.tidemark.tools.client.Failure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends a change of some fields to the first node that can serve, as {@link ApiClient} does other
 * calls: {@code HttpURLConnection} doesn't know the method PATCH. It is sent once, unless a node
 * says that nothing happened.
 */
final class NamespacePatch {

  private static final Duration CONNECT_MAX = Duration.ofSeconds(2);

  private final List<Endpoint> endpoints;

  /**
   * @param endpoints in the order in which they are tried
   */
  NamespacePatch(List<Endpoint> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  ApiResult send(ApiCall call) {
    List<String> reasons = new ArrayList<>();
    ApiResult.Answered unavailable = null;
    for (Endpoint endpoint : endpoints) {
      try {
        ApiResult.Answered answered = exchange(endpoint, call);
        if (answered.status() != HttpURLConnection.HTTP_UNAVAILABLE
            || !Failure.nothingHappened(answered)) {
          return new CallOutcome(call).endedBy(answered);
        }
        unavailable = unavailable == null ? answered : unavailable;
      } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
        reasons.add(ApiClient.reason(endpoint, e));
      } catch (IOException e) {
        return new ApiResult.Unknown(ApiClient.reason(endpoint, e));
      }
    }
    return unavailable == null ? new ApiResult.Unreachable(reasons) : unavailable;
  }

  private static ApiResult.Answered exchange(Endpoint endpoint, ApiCall call) throws IOException {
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
            .timeout(Duration.ofMillis(call.answerMillisMax()))
            .method(
                call.method(),
                call.body() == null
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(call.body()))
            .header("Accept", call.accept())
            .header("Content-Type", "application/merge-patch+json");
    call.headers().forEach(request::header);
    endpoint.credentials().forEach(request::header);
    try (HttpClient open = client.build()) {
      HttpResponse<String> answer = open.send(request.build(), BodyHandlers.ofString());
      return new ApiResult.Answered(endpoint, answer.statusCode(), answer.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the answer", e);
    }
  }
}
