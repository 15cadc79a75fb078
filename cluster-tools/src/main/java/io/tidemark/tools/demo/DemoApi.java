package io.tidemark.tools.demo;

import io.tidemark.http.json.ApiJson;
import io.tidemark.tools.client.ApiCall;
import io.tidemark.tools.client.ApiClient;
import io.tidemark.tools.client.ApiResult;
import io.tidemark.tools.client.Endpoint;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Sends the demo's own requests. Each must be safe to repeat, because it fails over to other nodes.
 */
record DemoApi(List<Endpoint> endpoints) {

  DemoApi {
    endpoints = List.copyOf(endpoints);
  }

  DemoApi withKey(String key) {
    return new DemoApi(endpoints.stream().map(endpoint -> endpoint.withApiKey(key)).toList());
  }

  /** Returns a copy that tries the nodes in another order. */
  DemoApi rotated(int distance) {
    List<Endpoint> order = new ArrayList<>(endpoints);
    Collections.rotate(order, distance);
    return new DemoApi(order);
  }

  boolean canGet(String path) {
    return new ApiClient(endpoints).call(ApiCall.get(path)) instanceof ApiResult.Response response
        && response.succeeded();
  }

  /** Returns whether the cluster rejects requests for lack of a key. */
  boolean needsKey() {
    return new ApiClient(endpoints).call(ApiCall.get("/v1/caller"))
            instanceof ApiResult.Response response
        && response.status() == HttpURLConnection.HTTP_UNAUTHORIZED;
  }

  JsonNode get(String path) throws IOException {
    return call(ApiCall.get(path));
  }

  JsonNode put(String path, Map<String, ?> body) throws IOException {
    return call(request("PUT", path, body));
  }

  JsonNode post(String path, Map<String, ?> body) throws IOException {
    return call(request("POST", path, body));
  }

  static ApiCall request(String method, String path, Map<String, ?> body) throws IOException {
    return new ApiCall(
        method, path, ApiJson.MAPPER.writeValueAsString(body), "application/json", true);
  }

  /** Returns the body of a successful response, or throws the reason for the failure. */
  JsonNode call(ApiCall call) throws IOException {
    ApiResult result = new ApiClient(endpoints).call(call);
    if (result instanceof ApiResult.Response response && response.succeeded()) {
      return response.as(JsonNode.class);
    }
    throw new IOException("%s %s: %s".formatted(call.method(), call.path(), result.why()));
  }
}
