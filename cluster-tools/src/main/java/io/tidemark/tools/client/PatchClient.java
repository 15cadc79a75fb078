package io.tidemark.tools.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.http.HttpConnectTimeoutException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends a PATCH to the first node that can serve it, with failover like {@link ApiClient}, whose
 * {@code HttpURLConnection} doesn't support that method. The request is retried only if it is known
 * to have had no effect.
 */
public final class PatchClient {

  private final List<Endpoint> endpoints;

  /**
   * @param endpoints in the order in which they are tried
   */
  public PatchClient(List<Endpoint> endpoints) {
    this.endpoints = List.copyOf(endpoints);
  }

  public ApiResult send(ApiCall call) {
    List<String> reasons = new ArrayList<>();
    ApiResult.Response unavailable = null;
    for (Endpoint endpoint : endpoints) {
      try {
        ApiResult.Response response =
            SingleRequest.send(endpoint, call, "application/merge-patch+json");
        if (response.status() != HttpURLConnection.HTTP_UNAVAILABLE
            || !Failure.nothingHappened(response)) {
          return new CallOutcome(call).endedBy(response);
        }
        unavailable = unavailable == null ? response : unavailable;
      } catch (ConnectException | HttpConnectTimeoutException | SSLHandshakeException e) {
        reasons.add(ApiClient.reason(endpoint, e));
      } catch (IOException e) {
        return new ApiResult.Unknown(ApiClient.reason(endpoint, e));
      }
    }
    return unavailable == null ? new ApiResult.Unreachable(reasons) : unavailable;
  }
}
