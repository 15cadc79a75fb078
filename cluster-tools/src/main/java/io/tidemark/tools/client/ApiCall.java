package io.tidemark.tools.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tidemark.http.json.ApiJson;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An HTTP API request.
 *
 * @param path includes the leading slash and the query
 * @param body JSON, or null for none
 * @param repeatable whether the request is safe to send twice
 * @param headers additional headers
 * @param responseMillisMax the response timeout
 */
public record ApiCall(
    String method,
    String path,
    @Nullable String body,
    String accept,
    boolean repeatable,
    Map<String, String> headers,
    int responseMillisMax) {

  private static final int RESPONSE_MILLIS_MAX = 10_000;

  private static final JsonMapper REQUESTS =
      ApiJson.MAPPER
          .rebuild()
          .changeDefaultPropertyInclusion(_ ->
              JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
          .build();

  public ApiCall {
    headers = Map.copyOf(headers);
  }

  public ApiCall(
      String method, String path, @Nullable String body, String accept, boolean repeatable) {
    this(method, path, body, accept, repeatable, Map.of(), RESPONSE_MILLIS_MAX);
  }

  /** Returns a read-only request for a JSON response. */
  public static ApiCall get(String path) {
    return new ApiCall("GET", path, null, "application/json", true);
  }

  /** Like {@link #mutation}, for JSON that the user supplied. */
  public static ApiCall rawMutation(String method, String path, @Nullable String body) {
    return new ApiCall(method, path, body, "application/json", false);
  }

  /**
   * Returns a mutating request with a record as its body; it is not retried if it may have taken
   * effect.
   */
  public static ApiCall mutation(String method, String path, @Nullable Record body) {
    return new ApiCall(method, path, body == null ? null : json(body), "application/json", false);
  }

  /** Returns a mutating request that is safe to send twice. */
  public static ApiCall idempotent(String method, String path, @Nullable Record body) {
    return new ApiCall(method, path, body == null ? null : json(body), "application/json", true);
  }

  /**
   * Returns a request body. Omits null fields, so that a node of an earlier release accepts a
   * request that needs no new ones.
   */
  public static String json(Record body) {
    try {
      return REQUESTS.writeValueAsString(body);
    } catch (JacksonException e) {
      throw new IllegalStateException("can't write a " + body.getClass().getName(), e);
    }
  }

  /** Like {@link #json}, for a caller that adds an explicit null. */
  public static ObjectNode fields(Record body) {
    return REQUESTS.valueToTree(body);
  }

  /** Returns a copy with an additional header. */
  public ApiCall withHeader(String name, String value) {
    Map<String, String> more = new TreeMap<>(headers);
    more.put(name, value);
    return new ApiCall(method, path, body, accept, repeatable, more, responseMillisMax);
  }

  /** Returns a copy that addresses the given tenant. */
  ApiCall forTenant(String tenant) {
    String parameter = "tenant=" + UrlEncoding.queryValue(tenant);
    return new ApiCall(
        method,
        path + (path.contains("?") ? "&" : "?") + parameter,
        body,
        accept,
        repeatable,
        headers,
        responseMillisMax);
  }

  /** Returns a copy with a different response timeout. */
  public ApiCall withResponseTimeout(int millisMax) {
    return new ApiCall(method, path, body, accept, repeatable, headers, millisMax);
  }

  byte @Nullable [] bodyBytes() {
    return body == null ? null : body.getBytes(StandardCharsets.UTF_8);
  }
}
